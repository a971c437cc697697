import {
  useLayoutEffect,
  useRef,
  useState,
  type FormHTMLAttributes,
  type InputHTMLAttributes,
  type ReactNode,
} from "react";
import { Button } from "~/components/button";
import { Notice } from "~/components/states";
import { ApiProblem, describeError } from "~/lib/problem";
import styles from "./form.module.css";

export interface FormProps extends Omit<FormHTMLAttributes<HTMLFormElement>, "onSubmit"> {
  /** The label of the form's one submit button. */
  submit: string;
  /** The mutation that the form starts. */
  status?: { isPending: boolean; error: unknown };
  /** Replaces the default description of the error. */
  failure?: ReactNode;
  /** A `Notice` that belongs with the button, such as a question before saving. */
  notice?: ReactNode;
  isDisabled?: boolean;
  /** Keeps the button in view while a long form scrolls. */
  isPinned?: boolean;
  /** Gives the button the full width, on a page that is only this form. */
  isLarge?: boolean;
  /** Use `secondary` where the page has another primary action. */
  look?: "primary" | "secondary" | "danger";
  /** Further buttons, such as Cancel. */
  actions?: ReactNode;
  onSubmit(): void;
}

/** Fields above one submit button. After an error it focuses the first invalid field, or else shows the error. */
export function Form(props: FormProps) {
  const {
    submit,
    status,
    failure,
    notice,
    isDisabled,
    isPinned,
    isLarge,
    look = "primary",
    actions,
    onSubmit,
    children,
    ...rest
  } = props;
  const { isPending = false, error = null } = status ?? {};
  const form = useRef<HTMLFormElement>(null);
  const [shownAtFields, setShownAtFields] = useState<unknown>(null);
  useLayoutEffect(() => {
    if (error === null) return;
    const invalid = [...(form.current?.querySelectorAll<HTMLElement>("[aria-invalid=true]") ?? [])];
    invalid[0]?.closest("details")?.setAttribute("open", "");
    invalid[0]?.focus();
    // oxlint-disable-next-line react/set-state-in-effect -- only the rendered fields know which errors they show
    if (error instanceof ApiProblem && invalid.length >= Math.max(1, error.errors.length)) setShownAtFields(error);
  }, [error]);
  return (
    <form
      {...rest}
      ref={form}
      className={styles.form}
      onSubmit={(event) => {
        event.preventDefault();
        event.stopPropagation(); // React passes a dialog's events to the form that opened it.
        onSubmit();
      }}
    >
      {children}
      <FormFooter isPinned={isPinned}>
        {notice}
        {error !== null && error !== shownAtFields && <Notice tone="bad">{failure || describeError(error)}</Notice>}
        <Button
          type="submit"
          look={look}
          large={isLarge}
          wide={isLarge}
          disabled={isPending || isDisabled}
          aria-busy={isPending}
        >
          {submit}
        </Button>
        {actions}
      </FormFooter>
    </form>
  );
}

/** The buttons that end a form or a task. */
export function FormFooter({ isPinned, children }: { isPinned?: boolean | undefined; children: ReactNode }) {
  return (
    <div className={styles.footer} data-pinned={isPinned}>
      {children}
    </div>
  );
}

/** Fields side by side, as many as fit. `isWide` gives long values a line of their own on a phone. */
export function FieldRow({ isWide, children }: { isWide?: boolean; children: ReactNode }) {
  return (
    <div className={styles.row} data-wide={isWide}>
      {children}
    </div>
  );
}

/** A titled part of a long form. */
export function FieldGroup({ legend, children }: { legend: string; children: ReactNode }) {
  return (
    <fieldset className={styles.group}>
      <legend>{legend}</legend>
      {children}
    </fieldset>
  );
}

/** A checkbox with its label. */
export function Check({ children, ...rest }: InputHTMLAttributes<HTMLInputElement>) {
  return (
    <label className={styles.check}>
      <input {...rest} type="checkbox" />
      <span>{children}</span>
    </label>
  );
}
