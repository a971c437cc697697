import styles from "./reports.module.css";

export interface Ranked {
  key: string;
  name: string;
  size: number;
  /** The formatted value, such as `12 drinks`. */
  text: string;
}

const SHOWN_MAX = 8; // The table below the ranking lists the rest.

/** Shows the largest items as horizontal bars, in descending order. Items of size 0 are left out. */
export function Ranking({ items }: { items: readonly Ranked[] }) {
  const shown = items
    .filter(({ size }) => size !== 0)
    .toSorted((left, right) => right.size - left.size)
    .slice(0, SHOWN_MAX);
  const most = Math.max(1, shown[0]?.size ?? 0);
  return (
    <ol className={styles.ranking}>
      {shown.map(({ key, name, size, text }) => (
        <li key={key}>
          <span>{name}</span>
          <span className="number">{text}</span>
          <svg viewBox="0 0 100 8" preserveAspectRatio="none" aria-hidden="true">
            <rect width={(Math.max(0, size) / most) * 100} height="8" className={styles.bar} />
          </svg>
        </li>
      ))}
    </ol>
  );
}
