import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Field } from "~/components/field";
import { FilterBar } from "~/components/staff/filter-bar";
import { Hint, Loaded } from "~/components/staff/section";
import { Table } from "~/components/staff/table";
import { formatQuantity, type Quantity } from "~/lib/quantity";
import { formatDayAndClock } from "~/lib/time";
import { usePastStock } from "./stocktake-api";

type PastLine = NonNullable<ReturnType<typeof usePastStock>["data"]>["items"][number];

const CHANGES: Readonly<Record<string, (amount: string) => string>> = {
  receive: (amount) => t`${amount} received`,
  waste: (amount) => t`${amount} wasted`,
  adjust: (amount) => t`${amount} adjusted`,
  count: (amount) => t`${amount} counted`,
  consume: (amount) => t`${amount} served`,
  batch_yield: (amount) => t`${amount} made`,
  batch_use: (amount) => t`${amount} used in a batch`,
};

/** Describes the latest stock change. For a kind that this page does not know, it shows only the amount. */
function describeChange(kind: string, change: Quantity): string {
  const amount = formatQuantity(change);
  return CHANGES[kind]?.(amount) ?? amount;
}

function showLastChange({ last_change: last }: PastLine) {
  if (last === null) return t`nothing yet`;
  return (
    <>
      {describeChange(last.kind, last.change)}
      <Hint>{`${last.actor_name || t`someone`}, ${formatDayAndClock(last.at)}`}</Hint>
    </>
  );
}

/** Shows the stock at a chosen time in the past, and who changed it last. */
export function PastView({ bar }: { bar: string }) {
  const [moment, setMoment] = useState("");
  const stock = usePastStock(bar, moment);
  return (
    <>
      <FilterBar>
        <Field
          label={t`Stock as of`}
          type="datetime-local"
          value={moment}
          hint={t`Leave blank to see current stock.`}
          onChange={(event) => setMoment(event.currentTarget.value)}
        />
      </FilterBar>
      <Loaded query={stock} label={t`Loading past stock`}>
        {({ items }) => (
          <Table
            caption={t`Stock by date`}
            rows={items}
            keyOf={({ ingredient_id }) => ingredient_id}
            columns={[
              { label: t`Ingredient`, value: ({ name }) => name },
              {
                label: t`Last change`,
                value: ({ last_change: last }) => last?.at ?? null,
                show: showLastChange,
                isOptional: true,
              },
              {
                label: t`On hand`,
                value: ({ on_hand }) => on_hand.base,
                show: ({ on_hand, last_change }) =>
                  last_change === null && on_hand.base === 0 ? "–" : formatQuantity(on_hand),
                isNumeric: true,
              },
            ]}
          />
        )}
      </Loaded>
    </>
  );
}
