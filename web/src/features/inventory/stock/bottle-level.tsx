import { t } from "@lingui/core/macro";
import { useId } from "react";
import { Slider, SliderThumb, SliderTrack } from "react-aria-components/Slider";
import { AriaLocale } from "~/components/aria-locale";
import { Icon } from "~/components/icon";
import styles from "./bottle-level.module.css";

const OUTLINE = "M40 6h20v38c0 12 26 16 26 40v136a12 12 0 0 1-12 12H26a12 12 0 0 1-12-12V84c0-24 26-28 26-40Z"; // On 100 × 240.
const TOP = 52; // The full and empty levels. They must match the slider's track in the style sheet.
const BOTTOM = 232;
const TENTHS = 10;

interface BottleLevelProps {
  name: string;
  /** The level in tenths, from 0 to 9. A full bottle is counted as a full pack instead. */
  tenths: number;
  onChange(tenths: number): void;
}

/** A bottle whose level is set by a tap, a drag, the arrow keys or the buttons beside it. */
export function BottleLevel({ name, tenths, onChange }: BottleLevelProps) {
  const clip = useId();
  const level = BOTTOM - ((BOTTOM - TOP) * tenths) / TENTHS;
  const set = (value: number) => onChange(Math.min(TENTHS - 1, Math.max(0, value)));
  return (
    <div className={styles.place}>
      <AriaLocale>
        <Slider
          className={styles.bottle ?? ""}
          orientation="vertical"
          aria-label={t`Open bottle of ${name}`}
          formatOptions={{ style: "percent" }}
          minValue={0}
          maxValue={1}
          step={1 / TENTHS}
          value={tenths / TENTHS}
          onChange={(value) => set(Math.round(value * TENTHS))}
        >
          <svg viewBox="0 0 100 240" aria-hidden="true" className={styles.drawing}>
            <clipPath id={clip}>
              <path d={OUTLINE} />
            </clipPath>
            <g clipPath={`url(#${clip})`}>
              <rect y="0" width="100" height="240" className={styles.glass} />
              <rect y={level} width="100" height={240 - level} className={styles.liquid} />
            </g>
            {Array.from({ length: TENTHS - 1 }, (_, index) => {
              const y = BOTTOM - ((BOTTOM - TOP) * (index + 1)) / TENTHS;
              return <path key={index} d={`M84 ${y}h${index === 4 ? -16 : -9}`} className={styles.mark} />;
            })}
            <path d={OUTLINE} className={styles.outline} />
          </svg>
          <div className={styles.range}>
            <SliderTrack className={styles.track ?? ""}>
              <SliderThumb className={styles.thumb ?? ""} />
            </SliderTrack>
          </div>
        </Slider>
      </AriaLocale>
      <div className={styles.buttons}>
        <button
          type="button"
          aria-label={t`Increase ${name} by a tenth`}
          disabled={tenths >= TENTHS - 1}
          data-repeats
          onClick={() => set(tenths + 1)}
        >
          <Icon name="plus" />
        </button>
        <output className="number" data-testid="tenths">
          {t`${tenths}/10`}
        </output>
        <button
          type="button"
          aria-label={t`Decrease ${name} by a tenth`}
          disabled={tenths <= 0}
          data-repeats
          onClick={() => set(tenths - 1)}
        >
          <Icon name="minus" />
        </button>
      </div>
    </div>
  );
}
