import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Button } from "~/components/button";
import { List, ListRow } from "~/components/staff/list";
import { Section } from "~/components/staff/section";
import { useTicks } from "~/features/inventory/stock/shopping-ticks";
import type { PartyPlan } from "~/lib/party-plan";
import { formatQuantity } from "~/lib/quantity";
import { useIsOwner } from "~/lib/session";
import { guardTaps } from "~/lib/tap-guard";
import { useIce } from "~/features/inventory/stock/ice";
import { ShareList } from "~/features/inventory/stock/share-list";
import { ToMake } from "~/features/inventory/stock/shopping-view";
import { describePurchase, nameToBuy } from "~/features/inventory/stock/shopping-words";

/** Lists what to buy, make and check for the party. An owner's tick adds the item to the shelf at once. */
export function PartyList({ bar, plan }: { bar: string; plan: PartyPlan }) {
  const [isSharing, setIsSharing] = useState(false);
  const ticks = useTicks(bar, plan.to_buy, useIsOwner(bar));
  const listedIds = new Set(ticks.items.map((item) => item.ingredient_id));
  const toCheck = plan.to_check.filter((item) => !listedIds.has(item.ingredient_id));
  const ice = useIce(
    bar,
    plan.ice_kg > 0 ? formatQuantity({ amount: String(plan.ice_kg), unit: "kg" }) : null,
    plan.garnishes,
  );
  const lines = [
    ...ticks.lines,
    ...ice.lines,
    ...toCheck.map((item) => {
      const [name, amount] = [nameToBuy(item), describePurchase(item)];
      return t`${name}: ${amount}, unless there is enough at home`;
    }),
  ];
  return (
    <>
      <Section
        title={t`Shopping list`}
        hint={
          plan.to_buy.length > 0
            ? !ticks.isDelivery && t`Tick an item to put it on the shelf.`
            : ice.lines.length > 0
              ? t`You have all the bottles that you need.`
              : t`Nothing to buy`
        }
        action={lines.length > 0 && <Button onClick={() => setIsSharing(true)}>{t`Share list`}</Button>}
      >
        <div ref={guardTaps} className="stack">
          {ticks.items.map(ticks.show)}
          {ice.row}
          {ticks.button}
        </div>
      </Section>
      {plan.to_make.length > 0 && <ToMake bar={bar} due={plan.to_make} />}
      {toCheck.length > 0 && (
        <Section title={t`Check that you have enough`}>
          <List>
            {toCheck.map((item) => (
              <ListRow key={item.ingredient_id} title={nameToBuy(item)} end={describePurchase(item)} />
            ))}
          </List>
        </Section>
      )}
      {isSharing && <ShareList lines={lines} onClose={() => setIsSharing(false)} />}
    </>
  );
}
