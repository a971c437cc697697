import { plural, t } from "@lingui/core/macro";
import { List, ListRow } from "~/components/staff/list";
import { Disclosure } from "~/components/staff/section";
import { formatMoney } from "~/lib/money";
import { formatQuantity } from "~/lib/quantity";
import { formatDayAndClock } from "~/lib/time";
import { useRecentDeliveries } from "./restocking-api";

export function RecentDeliveries({ bar }: { bar: string }) {
  const deliveries = useRecentDeliveries(bar).data?.items ?? [];
  if (deliveries.length === 0) return null;
  return (
    <section>
      <h3>{t({ message: "Recent deliveries", context: "stock" })}</h3>
      {deliveries.map(({ id, received_at: at, note, lines, cost_minor: total, currency, is_reversed }) => (
        <Disclosure
          key={id}
          title={[
            formatDayAndClock(at),
            note,
            plural(lines.length, { one: "# item", other: "# items" }),
            total > 0 && formatMoney(total, currency),
            is_reversed && t`Reversed`,
          ]
            .filter(Boolean)
            .join(" · ")}
        >
          <List>
            {lines.map(({ name, quantity, cost_minor: minor }, place) => (
              <ListRow
                key={place}
                title={name}
                detail={quantity && formatQuantity(quantity)}
                end={minor !== null && formatMoney(minor, currency)}
              />
            ))}
          </List>
        </Disclosure>
      ))}
    </section>
  );
}
