import { useId, type InputHTMLAttributes, type ReactNode, type TextareaHTMLAttributes } from "react";
import { AmountCheck } from "~/components/amount-check";
import styles from "./field.module.css";

interface Notes {
  label: string;
  hint?: string | undefined;
  /** The validation error. Screen readers announce it with the field. */
  error?: string | undefined;
}

type ControlAttributes = Pick<InputHTMLAttributes<Element>, "id" | "className" | "aria-invalid" | "aria-describedby">;

interface LabelledProps extends Notes {
  /** Shown last, below the error or hint. */
  after?: ReactNode;
  children(attributes: ControlAttributes): ReactNode;
}

/** A control between its label and its error or hint. */
function Labelled({ label, hint, error, after, children }: LabelledProps) {
  const id = useId();
  const note = error ?? hint;
  return (
    <div className={styles.field}>
      <label className={styles.label} htmlFor={id}>
        {label}
      </label>
      {children({
        id,
        className: styles.input,
        "aria-invalid": error === undefined ? undefined : true,
        "aria-describedby": note === undefined ? undefined : `${id}-note`,
      })}
      {note !== undefined && (
        <p id={`${id}-note`} className={error === undefined ? styles.hint : styles.error}>
          {note}
        </p>
      )}
      {after}
    </div>
  );
}

interface FieldProps extends InputHTMLAttributes<HTMLInputElement>, Notes {
  /** A warning that the user must confirm. By default, decimal fields warn about values that look like a barcode. */
  doubt?: string | undefined;
}

/** A labelled text field with its hint and its error. */
export function Field({ label, hint, error, doubt, ...rest }: FieldProps) {
  const check = (doubt !== undefined || rest.inputMode === "decimal") && (
    <AmountCheck typed={String(rest.value ?? "")} doubt={doubt} />
  );
  return (
    <Labelled label={label} hint={hint} error={error} after={check}>
      {(own) => <input {...rest} {...own} />}
    </Labelled>
  );
}

/** A text field without a visible label, for rows where its purpose is clear from the layout. */
export function Input(props: InputHTMLAttributes<HTMLInputElement> & { "aria-label": string }) {
  return <input {...props} className={styles.input} />;
}

/** A labelled multi-line text field. */
export function TextArea({ label, hint, error, ...rest }: TextareaHTMLAttributes<HTMLTextAreaElement> & Notes) {
  return (
    <Labelled label={label} hint={hint} error={error}>
      {(own) => <textarea {...rest} {...own} />}
    </Labelled>
  );
}

interface SelectProps {
  label: string;
  value: string;
  options: readonly (readonly [value: string, label: string])[];
  onChange(value: string): void;
  /** Disables the field, and shows this text as the reason. */
  lock?: string | undefined;
}

export function Select({ label, value, options, onChange, lock }: SelectProps) {
  return (
    <Labelled label={label} hint={lock || undefined}>
      {(own) => (
        <select
          {...own}
          value={value}
          disabled={lock !== undefined}
          onChange={(event) => onChange(event.currentTarget.value)}
        >
          {options.map(([option, text]) => (
            <option key={option} value={option}>
              {text}
            </option>
          ))}
        </select>
      )}
    </Labelled>
  );
}

interface ChoiceProps<T extends string> {
  legend: string;
  name: string;
  value: T;
  options: readonly (readonly [value: NoInfer<T>, label: string, hint?: string])[];
  onChange(value: NoInfer<T>): void;
}

/** A group of radio buttons. */
export function Choice<T extends string>({ legend, name, value, options, onChange }: ChoiceProps<T>) {
  return (
    <fieldset className={styles.choice}>
      <legend className={styles.label}>{legend}</legend>
      <div className={styles.options}>
        {options.map(([option, label, hint]) => (
          <label key={option} className={styles.option}>
            <input
              type="radio"
              name={name}
              value={option}
              checked={option === value}
              onChange={() => onChange(option)}
            />
            <span>
              <span className={styles.optionLabel}>{label}</span>
              {hint !== undefined && <span className={styles.hint}>{hint}</span>}
            </span>
          </label>
        ))}
      </div>
    </fieldset>
  );
}
