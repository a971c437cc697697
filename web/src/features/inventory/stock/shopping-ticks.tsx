import { useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import type { PartyPurchaseAnswer, PurchaseAnswer } from "~/client/types.gen";
import { showFailure } from "~/components/staff/failure-toast";
import { Check } from "~/components/staff/form";
import { Hint } from "~/components/staff/section";
import { compareNames } from "~/lib/formats";
import { partyPlanKey } from "~/lib/party-plan";
import { isProblem } from "~/lib/problem";
import { useDescribeAddition, type Addition } from "~/lib/shelf-additions";
import { useIngredients } from "./api";
import { useBuy } from "./buying";
import { DeliveryButton } from "./delivery-dialog";
import { lineOfPurchase, useDeliveryDraft } from "./delivery-draft";
import { describePurchase, describeRefill, nameToBuy } from "./shopping-words";

type ListItem = (PurchaseAnswer | PartyPurchaseAnswer) & { idempotency_key?: string };

interface Tick<Item> {
  item: Item;
  addition?: Addition;
  isPending: boolean;
}

/**
 * The checkboxes of a shopping list. With `isForShelf`, a tick adds the item to the shelf at once, and unticking undoes
 * that. Otherwise it puts the item into the next delivery.
 */
export function useTicks<Item extends ListItem>(bar: string, listed: readonly Item[], isForShelf: boolean) {
  const queryClient = useQueryClient();
  const [ticks, setTicks] = useState<Record<string, Tick<Item> | undefined>>({});
  const [buy, describe, ingredients] = [useBuy(bar), useDescribeAddition(bar), useIngredients(bar).data];
  const [draft, saveDraft] = useDeliveryDraft(bar);
  const isDelivery = !isForShelf || draft.lines.length > 0; // A stored draft can still be finished.

  // A bought item stays, so that it can be unticked. A party's item that is listed with a new key is needed again.
  const isSuperseded = ({ ingredient_id: id, idempotency_key: key }: Item) =>
    listed.some((other) => other.ingredient_id === id && other.idempotency_key !== key);
  const bought = Object.values(ticks).flatMap((tick) => (tick && !isSuperseded(tick.item) ? [tick.item] : []));
  const items = [...new Map([...listed, ...bought].map((item) => [item.ingredient_id, item])).values()];
  const tickOf = (item: Item) => (bought.includes(item) ? ticks[item.ingredient_id] : undefined);
  const isTicked = (item: Item) => {
    const { addition, isPending = false } = tickOf(item) ?? {};
    if (isDelivery) return draft.lines.some(({ id }) => id === item.ingredient_id);
    return isPending ? !addition : !!addition;
  };

  const toggleInDelivery = (item: Item) => {
    const others = draft.lines.filter(({ id }) => id !== item.ingredient_id && !item.restocked_ids.includes(id));
    const garnishes = item.restocked_ids.map((id) => ({ id, amount: "", unit: "", cost: null }));
    // A host's list also counts in usual bottles, but a delivery knows only the bar's own packs.
    const hasPack = ingredients?.find(({ id }) => id === item.ingredient_id)?.pack;
    const line = lineOfPurchase(hasPack ? item : { ...item, packs: null });
    saveDraft({ ...draft, lines: isTicked(item) ? others : [...others, line, ...garnishes] });
  };
  const toggleOnShelf = async (item: Item) => {
    let tick = tickOf(item);
    const set = (next: typeof tick) => setTicks((all) => ({ ...all, [item.ingredient_id]: next }));
    set({ ...tick, item, isPending: true });
    try {
      await tick?.addition?.undo();
      tick = tick ? undefined : { item, addition: await buy(item), isPending: false };
    } catch (error) {
      if (!isProblem(error, "idempotency_key_reused")) showFailure(error as Error); // Otherwise another device has ticked it.
    }
    await queryClient.invalidateQueries({ queryKey: partyPlanKey(bar) });
    set(tick);
  };

  return {
    items: items.toSorted((a, b) => compareNames(nameToBuy(a), nameToBuy(b))),
    bought,
    isDelivery,
    /** The items that are not ticked, as text to share. */
    lines: items.filter((item) => !isTicked(item)).map((item) => `${nameToBuy(item)}: ${describePurchase(item)}`),
    button: isDelivery && <DeliveryButton bar={bar} state={[draft, saveDraft]} />,
    show: (item: Item) => {
      const { addition, isPending = false } = tickOf(item) ?? {};
      const result = addition ? describe(addition) : describeRefill(item);
      return (
        <Check
          key={item.ingredient_id}
          checked={isTicked(item)}
          aria-busy={isPending}
          disabled={isDelivery ? draft.sent !== null : isPending}
          onChange={() => (isDelivery ? toggleInDelivery(item) : void toggleOnShelf(item))}
        >
          {nameToBuy(item)}
          <Hint>{describePurchase(item)}</Hint>
          {result !== "" && <Hint>{result}</Hint>}
        </Check>
      );
    },
  };
}
