import { t } from "@lingui/core/macro";
import { Button } from "~/components/button";
import { formatMoney, moneyForField } from "~/lib/money";
import { likelyNotes } from "../amounts";
import type { Tab } from "../api";
import { Chips, MoneyField } from "../parts/fields";
import { LinePicker } from "../parts/line-picker";
import styles from "../tabs.module.css";
import { formatPercent } from "../words";
import { areDuesKnown, type DraftProps } from "./draft";

const TENDERED_TIMES_MAX = 100; // Allows the largest banknote for the cheapest drink.

/** Chooses what to pay: the whole tab, some drinks or a custom amount. */
export function PartFields({ tab, draft, sums, onChange }: DraftProps<Tab>) {
  if (tab.balance_minor <= 0) return null;
  const due = formatMoney(tab.balance_minor, tab.currency);
  const byLines = areDuesKnown(tab) ? [["lines", t`By drink`] as const] : [];
  const share = (parts: number) =>
    [moneyForField(Math.ceil(tab.balance_minor / parts), tab.currency), `1/${parts}`] as const;
  const amount = { value: draft.amount, onChange: (typed: string) => onChange({ amount: typed }) };
  return (
    <div className={styles.list}>
      <Chips
        label={t`Apply to`}
        value={draft.part}
        options={[["all", t`Full amount`], ...byLines, ["amount", t`Custom amount`]]}
        onChange={(part) => onChange({ part })}
      />
      {draft.part === "lines" && <LinePicker tab={tab} value={draft.lines} onChange={(lines) => onChange({ lines })} />}
      {draft.part === "amount" && (
        <>
          <MoneyField
            label={t({ message: "Amount", context: "money" })}
            currency={tab.currency}
            error={sums.isTooMuch ? t`Only ${due} is due.` : undefined}
            {...amount}
          />
          <Chips label={t`Custom amount`} options={[2, 3, 4, 5].map(share)} {...amount} />
        </>
      )}
    </div>
  );
}

export function TipFields({ tab, draft, sums, percents, onChange }: DraftProps & { percents: number[] }) {
  const choose = (percent: number) => onChange({ tip: "", tipPercent: percent === draft.tipPercent ? 0 : percent });
  return (
    <div className={styles.list}>
      <MoneyField
        label={t`Tip`}
        usualMinorMax={tab.total_minor}
        currency={tab.currency}
        value={draft.tipPercent > 0 ? moneyForField(sums.tipMinor, tab.currency) : draft.tip}
        onChange={(tip) => onChange({ tip, tipPercent: 0 })}
      />
      {tab.balance_minor > 0 && (
        <Chips
          label={t`Suggestions`}
          value={String(draft.tipPercent)}
          options={percents.map((percent) => [String(percent), formatPercent(percent)])}
          onChange={(percent) => choose(Number(percent))}
        />
      )}
    </div>
  );
}

/** The fields for cash tendered and change due. */
export function CashFields({ tab: { currency }, draft, sums, onChange }: DraftProps) {
  const amount = formatMoney(Math.abs(sums.changeMinor), currency);
  const given = { value: draft.tendered, onChange: (tendered: string) => onChange({ tendered }) };
  const keep = () =>
    onChange({ tipPercent: 0, tip: moneyForField((sums.tenderedMinor ?? 0) - sums.amountMinor, currency) });
  return (
    <div className={styles.list}>
      <MoneyField
        label={t`Cash tendered`}
        usualMinorMax={sums.totalMinor * TENDERED_TIMES_MAX}
        currency={currency}
        error={sums.changeMinor < 0 ? t`${amount} short` : undefined}
        {...given}
      />
      <Chips
        label={t`Suggestions`}
        options={likelyNotes(sums.totalMinor).map((minor) => [
          moneyForField(minor, currency),
          formatMoney(minor, currency),
        ])}
        {...given}
      />
      {sums.changeMinor > 0 && (
        <div className={styles.row}>
          <strong role="status">
            {t`Change due`} {amount}
          </strong>
          <Button look="quiet" onClick={keep}>{t`Keep as tip`}</Button>
        </div>
      )}
    </div>
  );
}
