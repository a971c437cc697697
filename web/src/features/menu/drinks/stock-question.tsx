import { t } from "@lingui/core/macro";
import { Chip } from "~/components/chips";
import { Hint } from "~/components/staff/section";
import { describePacks, type Pack } from "~/lib/stock-levels";
import styles from "./drinks.module.css";
import type { StockAnswer } from "./typed";

interface StockQuestionProps {
  name: string;
  /** Null if the ingredient stays untracked. */
  pack: Pack | null;
  answer: StockAnswer | undefined;
  onChange(answer: StockAnswer | undefined): void;
}

/** Asks whether the bar has a recipe line's ingredient. A second tap withdraws the answer. */
export function StockQuestion({ name, pack, answer, onChange }: StockQuestionProps) {
  const chip = (mode: StockAnswer, label: string) => (
    <Chip label={label} checked={answer === mode} onChange={() => onChange(answer === mode ? undefined : mode)} />
  );
  return (
    <div role="group" aria-label={t`Do you have ${name}?`} className={`stack ${styles.nested}`}>
      <div className="cluster">
        {chip(pack ? "counted" : "untracked", t`Have it`)}
        {chip("to_buy", t`Need to buy`)}
      </div>
      {answer === "to_buy" && <Hint>{t`It goes on your shopping list when you save.`}</Hint>}
      {answer === "counted" && pack && <Hint>{`${t`In stock`}: ${describePacks(pack.count, pack)}`}</Hint>}
    </div>
  );
}
