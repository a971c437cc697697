import { AxisBottom, AxisLeft } from "@visx/axis";
import { scaleLinear, scaleUtc } from "@visx/scale";
import { LinePath } from "@visx/shape";
import { formatTick, formatShortDay } from "./words";
import { TickLabel } from "./tick-label";
import { useWidth } from "./use-width";
import styles from "./reports.module.css";

const HEIGHT = 220;
const ROOM = { left: 52, right: 20, bottom: 28, top: 10 };
const LABEL_PX = 70;
const DAY_MS = 86_400_000;

export interface LevelPoint {
  /** The bar's local time, represented as a UTC date. */
  at: Date;
  amount: number;
}

/** Charts the stock on hand as a step line, because stock changes only at each movement. */
export function LevelChart({ label, points }: { label: string; points: readonly LevelPoint[] }) {
  const [ref, width] = useWidth();
  const [first, last] = [points[0]?.at ?? new Date(0), points.at(-1)?.at ?? new Date(1)];
  const x = scaleUtc({ domain: [first, last], range: [ROOM.left, Math.max(ROOM.left, width - ROOM.right)] });
  const days = Math.round((last.getTime() - first.getTime()) / DAY_MS);
  const most = Math.max(1, ...points.map(({ amount }) => amount));
  const y = scaleLinear({ domain: [0, most], range: [HEIGHT - ROOM.bottom, ROOM.top], nice: true });
  const steps = points.flatMap((point, index) => {
    const before = points[index - 1];
    return before === undefined ? [point] : [{ at: point.at, amount: before.amount }, point];
  });
  return (
    <div ref={ref} className={styles.chart}>
      <svg width={width} height={HEIGHT} role="img" aria-label={label}>
        <AxisLeft
          scale={y}
          left={ROOM.left}
          numTicks={4}
          hideAxisLine
          tickFormat={(value) => formatTick(value.valueOf())}
          tickLineProps={{ className: styles.grid ?? "", x2: Math.max(0, width - ROOM.left - ROOM.right) }}
          tickComponent={TickLabel}
          tickLabelProps={{ textAnchor: "end", dx: -6, dy: 4 }}
        />
        <LinePath data={steps} x={({ at }) => x(at)} y={({ amount }) => y(amount)} className={styles.line} />
        <AxisBottom
          scale={x}
          top={HEIGHT - ROOM.bottom}
          numTicks={Math.max(1, Math.min(days, Math.floor(width / LABEL_PX)))}
          hideTicks
          tickFormat={(value) => formatShortDay(new Date(value.valueOf()).toISOString().slice(0, 10))}
          tickComponent={TickLabel}
          tickLabelProps={{ textAnchor: "middle", dy: 4 }}
        />
      </svg>
    </div>
  );
}
