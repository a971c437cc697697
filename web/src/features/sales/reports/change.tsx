import type { ReactNode } from "react";
import { describeChange } from "./words";
import styles from "./reports.module.css";

interface ChangeProps {
  now: number;
  /** Undefined while the period before is not known. */
  before: number | undefined;
  /** The figure, formatted. */
  children: ReactNode;
}

/** A headline figure with its change against the period before. */
export function WithChange({ now, before, children }: ChangeProps) {
  const change = before === undefined ? "" : describeChange(now, before);
  return (
    <>
      {children} {change !== "" && <small className={styles.change}>{change}</small>}
    </>
  );
}
