import type { ReactNode } from "react";
import { Switch as AriaSwitch } from "react-aria-components/Switch";
import { AriaLocale } from "~/components/aria-locale";
import styles from "./switch.module.css";

interface SwitchProps {
  label: string;
  /** Explains the setting, or why it is disabled. */
  hint?: ReactNode;
  isOn: boolean;
  isDisabled?: boolean;
  onChange(isOn: boolean): void;
}

/** A toggle that takes effect immediately. */
export function Switch({ label, hint, isOn, isDisabled = false, onChange }: SwitchProps) {
  return (
    <AriaLocale>
      <AriaSwitch className={styles.switch ?? ""} isSelected={isOn} isDisabled={isDisabled} onChange={onChange}>
        <span className={styles.track} aria-hidden="true" />
        <span>
          <span className={styles.label}>{label}</span>
          {hint !== undefined && <span className={styles.hint}>{hint}</span>}
        </span>
      </AriaSwitch>
    </AriaLocale>
  );
}
