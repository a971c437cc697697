import { t } from "@lingui/core/macro";
import type { ChoicesReportAnswer } from "~/client/types.gen";
import { Hint } from "~/components/staff/section";
import { ErrorState } from "~/components/states";
import { formatMoney } from "~/lib/money";
import { useChoicesReport, type Period } from "./api";
import { FiguresTable, moneyColumn } from "./figures-table";
import { Finding } from "./finding";
import { useKindWords, type KindWords } from "./kind-words";

type Shown = ChoicesReportAnswer & { words: KindWords };

/** Reports the modifiers that guests chose and the cost of discounts. Renders nothing if there are neither. */
export function ChoicesReport({ bar, period }: { bar: string; period: Period | null }) {
  const { data, error, refetch } = useChoicesReport(bar, period);
  const words = useKindWords(bar);
  if (data === undefined) return error && <ErrorState error={error} onRetry={() => void refetch()} />;
  const modifiers = data.options.filter(({ is_size }) => !is_size); // The margins list each size.
  return (
    <>
      {modifiers.length > 0 && <ByOption {...data} options={modifiers} words={words} />}
      {data.price_rules.length > 0 && <ByRule {...data} words={words} />}
    </>
  );
}

function ByOption({ options, currency, words }: Shown) {
  const rows = options.map((row) => ({ ...row, key: `${row.product} · ${row.group}: ${row.option}` }));
  const sum = formatMoney(
    rows.reduce((all, row) => all + row.extra_minor, 0),
    currency,
  );
  return (
    <Finding topic={t`Modifiers`} says={t`Modifiers added ${sum} at regular prices`}>
      <FiguresTable
        caption={t`Modifiers`}
        fileName={t`Modifiers`}
        rows={rows.toSorted((left, right) => right.sold - left.sold)}
        keyOf={({ key }) => key}
        columns={[
          { label: t`Drink`, value: ({ product }) => product },
          { label: t`Option`, value: ({ group, option }) => `${group}: ${option}` },
          { label: words.sold, value: ({ sold }) => sold },
          moneyColumn<(typeof rows)[number]>(t`Upcharge (${currency})`, currency, (row) => row.extra_minor),
        ]}
      />
    </Finding>
  );
}

function ByRule({ price_rules: rules, currency, words }: Shown) {
  const sum = formatMoney(
    rules.reduce((all, rule) => all + rule.reduction_minor, 0),
    currency,
  );
  const topic = t`Happy hour and pricing`;
  return (
    <Finding topic={topic} says={t`Guests saved ${sum} on regular prices`}>
      <Hint>{t`Gross sales already use these lower prices. “Discounts” only counts those given at the till.`}</Hint>
      <FiguresTable
        caption={topic}
        fileName={topic}
        rows={rules.toSorted((left, right) => right.reduction_minor - left.reduction_minor)}
        keyOf={({ name }) => name}
        columns={[
          { label: t`Name`, value: ({ name }) => name },
          { label: words.sold, value: ({ sold }) => sold },
          moneyColumn<(typeof rules)[number]>(t`Order value (${currency})`, currency, (rule) => rule.revenue_minor),
          moneyColumn<(typeof rules)[number]>(t`Saved (${currency})`, currency, (rule) => rule.reduction_minor),
        ]}
      />
    </Finding>
  );
}
