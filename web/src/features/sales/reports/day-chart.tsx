import { formatShortDay, formatTick } from "./words";
import styles from "./reports.module.css";

const HEIGHT = 110;
const ROOM = { top: 18, bottom: 22 }; // For the labels.
const LABELS_MAX = 5; // As many dates as fit across a phone.

interface DayChartProps {
  /** The chart's description for screen readers. */
  label: string;
  days: readonly { day: string; value: number; isMarked: boolean }[];
}

/** A bar chart with one bar per day, and a line at the highest value. */
export function DayChart({ label, days }: DayChartProps) {
  const values = days.map(({ value }) => value);
  // Net sales are negative on a day of refunds.
  const [least, most] = [Math.min(0, ...values), Math.max(1, ...values)];
  const x = (place: number) => `${(place / days.length) * 100}%`;
  const y = (value: number) => ROOM.top + ((most - value) / (most - least)) * (HEIGHT - ROOM.top - ROOM.bottom);
  const every = Math.ceil(days.length / LABELS_MAX);
  // Of a long period, the first and last days are too narrow to have a label centred under them.
  const edge = Math.floor(days.length / 9);
  const last = days.length - 1 - edge;
  const isLabelled = (index: number) => index >= edge && index <= last && (last - index) % every === 0;
  return (
    <svg width="100%" height={HEIGHT} role="img" aria-label={label} className={styles.chart}>
      <text y={ROOM.top - 5}>{formatTick(most)}</text>
      <line x2="100%" y1={y(most)} y2={y(most)} />
      <line x2="100%" y1={y(0)} y2={y(0)} />
      {days.map(({ day, value, isMarked }, index) => (
        <g key={day}>
          <rect
            x={x(index + 0.125)}
            y={y(Math.max(0, value))}
            width={x(0.75)}
            height={Math.abs(y(0) - y(value))}
            className={isMarked ? styles.best : styles.bar}
          />
          {isLabelled(index) && (
            <text x={x(index + 0.5)} y={HEIGHT - 4} textAnchor="middle">
              {formatShortDay(day)}
            </text>
          )}
        </g>
      ))}
    </svg>
  );
}
