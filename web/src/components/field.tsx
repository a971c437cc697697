import { useId, type InputHTMLAttributes, type TextareaHTMLAttributes } from "react";
import { AmountCheck } from "~/components/amount-check";
import styles from "./field.module.css";

type FieldProps = InputHTMLAttributes<HTMLInputElement> & {
  label: string;
  hint?: string | undefined;
  /** The validation error. Screen readers announce it with the field. */
  error?: string | undefined;
  /** A warning that the user must confirm. By default, decimal fields warn about values that look like a barcode. */
  doubt?: string | undefined;
};

/** A labelled text field with its hint and its error. */
export function Field({ label, hint, error, doubt, ...rest }: FieldProps) {
  const id = useId();
  const note = error ?? hint;
  return (
    <div className={styles.field}>
      <label className={styles.label} htmlFor={id}>
        {label}
      </label>
      <input
        {...rest}
        id={id}
        className={styles.input}
        aria-invalid={error === undefined ? undefined : true}
        aria-describedby={note === undefined ? undefined : `${id}-note`}
      />
      {note !== undefined && (
        <p id={`${id}-note`} className={error === undefined ? styles.hint : styles.error}>
          {note}
        </p>
      )}
      {(doubt !== undefined || rest.inputMode === "decimal") && (
        <AmountCheck typed={String(rest.value ?? "")} doubt={doubt} />
      )}
    </div>
  );
}

/** A text field without a visible label, for rows where its purpose is clear from the layout. */
export function Input(props: InputHTMLAttributes<HTMLInputElement> & { "aria-label": string }) {
  return <input {...props} className={styles.input} />;
}

type TextAreaProps = TextareaHTMLAttributes<HTMLTextAreaElement> & { label: string; error?: string | undefined };

/** A labelled multi-line text field. */
export function TextArea({ label, error, ...rest }: TextAreaProps) {
  const id = useId();
  return (
    <div className={styles.field}>
      <label className={styles.label} htmlFor={id}>
        {label}
      </label>
      <textarea
        {...rest}
        id={id}
        className={styles.input}
        aria-invalid={error === undefined ? undefined : true}
        aria-describedby={error === undefined ? undefined : `${id}-note`}
      />
      {error !== undefined && (
        <p id={`${id}-note`} className={styles.error}>
          {error}
        </p>
      )}
    </div>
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
  const id = useId();
  return (
    <div className={styles.field}>
      <label className={styles.label} htmlFor={id}>
        {label}
      </label>
      <select
        id={id}
        className={styles.input}
        value={value}
        disabled={lock !== undefined}
        aria-describedby={lock && `${id}-note`}
        onChange={(event) => onChange(event.currentTarget.value)}
      >
        {options.map(([option, text]) => (
          <option key={option} value={option}>
            {text}
          </option>
        ))}
      </select>
      {lock && (
        <p id={`${id}-note`} className={styles.hint}>
          {lock}
        </p>
      )}
    </div>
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
