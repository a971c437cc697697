import type { ReactNode } from "react";
import { Section } from "~/components/staff/section";
import styles from "./reports.module.css";

interface FindingProps {
  /** What it is about: `By day`. */
  topic: string;
  /** What is to be seen, as a sentence. */
  says: string;
  children?: ReactNode;
}

/** One thing that the figures say, with what shows it. */
export function Finding({ topic, says, children }: FindingProps) {
  return (
    <Section title={topic}>
      <p className={styles.headline}>{says}</p>
      {children}
    </Section>
  );
}
