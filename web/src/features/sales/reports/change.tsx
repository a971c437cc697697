import type { ReactNode } from "react";
import { describeChange } from "./words";
import styles from "./reports.module.css";

interface ChangeProps {
  now: number;
  /** Undefined until the previous period has loaded. */
  before: number | undefined;
  /** The figure, formatted. */
  children: ReactNode;
}

/** Shows a headline figure with its change from the previous period. */
export function WithChange({ now, before, children }: ChangeProps) {
  const change = before === undefined ? "" : describeChange(now, before);
  return (
    <>
      {children} {change !== "" && <small className={styles.change}>{change}</small>}
    </>
  );
}
