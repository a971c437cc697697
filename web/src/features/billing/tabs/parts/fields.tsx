import { t } from "@lingui/core/macro";
import type { ComponentProps, KeyboardEvent, ReactNode } from "react";
import { Field } from "~/components/field";
import { Check as Checkbox, Form } from "~/components/staff/form";
import { Hint } from "~/components/staff/section";
import { barcodeDoubt } from "~/components/amount-check";
import { minorUnitDigits, moneyForField } from "~/lib/money";
import { decimalPattern, parseMoney } from "../amounts";
import styles from "../tabs.module.css";

interface Controlled<T> {
  label: string;
  value: T;
  onChange(value: NoInfer<T>): void;
}

type TextFieldProps = Omit<ComponentProps<typeof Field>, "onChange" | "value"> & Controlled<string>;

/** A text field whose default maximum length is the API's limit for a reason. */
export function TextField({ onChange, ...rest }: TextFieldProps) {
  return (
    <Field autoComplete="off" maxLength={280} {...rest} onChange={(event) => onChange(event.currentTarget.value)} />
  );
}

/** Enter only closes the phone's keyboard. It must not submit a form that records money. */
function endTyping(event: KeyboardEvent<HTMLInputElement>): void {
  if (event.key !== "Enter") return;
  event.preventDefault();
  event.currentTarget.blur();
}

type MoneyFieldProps = TextFieldProps & {
  currency: string;
  /** A larger amount needs confirmation. 0 disables the check. */
  usualMinorMax?: number;
};

/** A money input. It blocks its form while the amount is invalid, or unusually large and not confirmed. */
export function MoneyField({ currency, error, usualMinorMax = 0, ...rest }: MoneyFieldProps) {
  const example = moneyForField(1250, currency);
  const minor = parseMoney(rest.value, currency);
  const isWrong = rest.value !== "" && minor === null;
  const scanned = barcodeDoubt(rest.value);
  const isHigh = usualMinorMax > 0 && (minor ?? 0) > usualMinorMax;
  return (
    <TextField
      {...rest}
      inputMode="decimal"
      enterKeyHint="done"
      onKeyDown={endTyping}
      pattern={decimalPattern(minorUnitDigits(currency))}
      doubt={isWrong ? "" : scanned || (isHigh ? t`That is unusually high.` : "")}
      error={isWrong ? scanned || t`Enter an amount such as ${example}.` : error}
    />
  );
}

export function Check({ label, hint, value, onChange }: Controlled<boolean> & { hint?: string }) {
  return (
    <Checkbox checked={value} onChange={(event) => onChange(event.currentTarget.checked)}>
      {label} {hint !== undefined && <Hint>{hint}</Hint>}
    </Checkbox>
  );
}

type ChipsProps<T> = Controlled<T> & { options: readonly (readonly [value: NoInfer<T>, label: string])[] };

/** An optional single-row picker, used where a `Choice` would push the payment form off a phone's screen. */
export function Chips<T extends string>({ label, value, options, onChange }: ChipsProps<T>) {
  if (options.length === 0) return null;
  return (
    <div role="group" aria-label={label} className={styles.chips}>
      {options.map(([option, text], index) => (
        <button key={index} type="button" aria-pressed={option === value} onClick={() => onChange(option)}>
          {text}
        </button>
      ))}
    </div>
  );
}

interface BookingFormProps {
  booking: { mutate(): void; isPending: boolean; error: unknown };
  /** The submit button's label. */
  action: string;
  isReady?: boolean;
  children: ReactNode;
}

/** A `Form` that starts a `useBooking`, with its button always in view. */
export function BookingForm({ booking, action, isReady = true, children }: BookingFormProps) {
  return (
    <Form submit={action} status={booking} isDisabled={!isReady} isPinned onSubmit={() => booking.mutate()}>
      {children}
    </Form>
  );
}
