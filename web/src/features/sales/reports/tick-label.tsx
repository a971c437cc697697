import type { TickRendererProps } from "@visx/axis";
import styles from "./reports.module.css";

/** An axis label. The default one measures its words in order to wrap them, which lays out the page for each. */
export function TickLabel({ x, y, dx, dy, textAnchor, formattedValue }: TickRendererProps) {
  return (
    <text {...{ x, y, dx, dy, textAnchor }} className={styles.tick}>
      {formattedValue}
    </text>
  );
}
