import { plural, t } from "@lingui/core/macro";
import { Select } from "~/components/field";
import { Check } from "~/components/staff/form";
import { showFailure } from "~/components/staff/failure-toast";
import { useBar, useChangeBar } from "~/lib/bar";

const WAITS_MINUTES = [1, 2, 5, 10, 15, 30, 60];
const OPEN_ORDERS = [0, 1, 2, 3, 5, 10];

/** Adds the current value to the preset `values` if it is not among them. */
function withCurrent(values: readonly number[], current: number): readonly number[] {
  return values.includes(current) ? values : [...values, current];
}

/** Lets an owner choose how the bar handles unattended orders. */
export function OrderingRules({ bar }: { bar: string }) {
  const { data } = useBar(bar);
  const set = useChangeBar(bar);
  if (data === undefined) return null;
  const waitMinutes = data.accept_within_s / 60;
  const change = (body: Parameters<typeof set.mutate>[0]) => set.mutate(body, { onError: showFailure });

  return (
    <>
      <h3>{t`Incoming orders`}</h3>
      <Check checked={data.auto_accept} onChange={({ target }) => change({ auto_accept: target.checked })}>
        {t`Accept orders automatically`}{" "}
      </Check>
      {!data.auto_accept && data.kind === "venue" && (
        <Select
          label={t`If nobody tends the bar, orders expire after`}
          value={String(waitMinutes)}
          options={withCurrent(WAITS_MINUTES, waitMinutes).map((minutes) => [
            String(minutes),
            plural(minutes, { one: "# minute", other: "# minutes" }),
          ])}
          onChange={(minutes) => change({ accept_within_s: Number(minutes) * 60 })}
        />
      )}
      <Select
        label={t`Open orders per guest`}
        value={String(data.open_orders_max)}
        options={withCurrent(OPEN_ORDERS, data.open_orders_max).map((orders) => [
          String(orders),
          orders === 0 ? t`No limit` : t`Up to ${orders}`,
        ])}
        onChange={(orders) => change({ open_orders_max: Number(orders) })}
      />
    </>
  );
}
