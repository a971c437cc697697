import { t } from "@lingui/core/macro";
import { Icon } from "~/components/icon";
import styles from "./stepper.module.css";

interface StepperProps {
  /** The name of the counted item for screen readers, such as "Negroni". */
  label: string;
  value: number;
  min: number;
  max: number;
  onChange(value: number): void;
}

export function Stepper({ label, value, min, max, onChange }: StepperProps) {
  return (
    <div className={styles.stepper} role="group" aria-label={t`Quantity of ${label}`}>
      <button
        type="button"
        data-repeats
        aria-label={value <= 1 && min === 0 ? t`Remove ${label}` : t`Decrease ${label}`}
        disabled={value <= min}
        onClick={() => onChange(value - 1)}
      >
        <Icon name="minus" sizePx={18} />
      </button>
      <output className="number" aria-live="polite">
        {value}
      </output>
      <button
        type="button"
        data-repeats
        aria-label={t`Increase ${label}`}
        disabled={value >= max}
        onClick={() => onChange(value + 1)}
      >
        <Icon name="plus" sizePx={18} />
      </button>
    </div>
  );
}
