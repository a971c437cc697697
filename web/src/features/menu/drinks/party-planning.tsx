import { plural, t } from "@lingui/core/macro";
import { useLocation, useNavigate } from "@tanstack/react-router";
import { useEffect, useEffectEvent } from "react";
import { Button, ButtonLink } from "~/components/button";
import { showFailure } from "~/components/staff/failure-toast";
import { Notice } from "~/components/states";
import { CHOOSE_DRINKS_HASH, isPlanned, PARTY_LIST_HASH, useChangePartyPlan, usePartyPlan } from "~/lib/party-plan";
import type { SelectionState } from "./use-selection";

interface PartyButtonProps {
  bar: string;
  isOwner: boolean;
  selection: SelectionState;
}

/** Starts planning a party, or opens the planned one. */
export function PartyButton({ bar, isOwner, selection }: PartyButtonProps) {
  const plan = usePartyPlan(bar).data;
  const navigate = useNavigate();
  const wantsToChoose = useLocation({ select: ({ hash }) => hash === CHOOSE_DRINKS_HASH });
  const chooseDrinks = useEffectEvent((ids: string[]) => {
    selection.openForParty(ids);
    void navigate({ to: "/work/$bar/drinks", params: { bar }, replace: true });
  });
  useEffect(() => {
    if (wantsToChoose && plan !== undefined) chooseDrinks(plan.product_ids);
  }, [wantsToChoose, plan]);
  if (isPlanned(plan))
    return <ButtonLink to="/work/$bar/shopping" params={{ bar }} hash={PARTY_LIST_HASH}>{t`View party`}</ButtonLink>;
  // The button stays during selection, so that the list does not shift between taps.
  return (
    isOwner && (
      <Button disabled={selection.ids !== null} onClick={() => selection.openForParty([])}>{t`Plan a party`}</Button>
    )
  );
}

/** Shown above the drinks list while guests see only the party's drinks. */
export function PartyNotice({ bar, isOwner }: { bar: string; isOwner: boolean }) {
  const plan = usePartyPlan(bar).data;
  const change = useChangePartyPlan(bar, showFailure);
  if (plan?.is_menu_on !== true) return null;
  const count = plan.drinks.length;
  return (
    <Notice tone="accent">
      <p>
        {plural(count, {
          one: "The party menu is on. Guests see only one drink.",
          other: "The party menu is on. Guests see only # drinks.",
        })}
      </p>
      {isOwner && (
        <div className="cluster">
          <Button
            disabled={change.isPending}
            onClick={() => change.mutate({ is_menu_on: false })}
          >{t`Back to full menu`}</Button>
        </div>
      )}
    </Notice>
  );
}

/** A button in the selection bar that sets the selected drinks as the party's menu and opens its shopping list. */
export function PlanPartyButton({ bar, productIds }: { bar: string; productIds: string[] }) {
  const hasPlan = isPlanned(usePartyPlan(bar).data);
  const change = useChangePartyPlan(bar, showFailure);
  const navigate = useNavigate();
  const onSuccess = () => void navigate({ to: "/work/$bar/shopping", params: { bar }, hash: PARTY_LIST_HASH });
  return (
    <Button
      look="primary"
      disabled={productIds.length === 0 || change.isPending}
      onClick={() => change.mutate({ product_ids: productIds }, { onSuccess })}
    >
      {productIds.length === 0 ? t`Tick the drinks to serve.` : hasPlan ? t`Use for the party` : t`Plan a party`}
    </Button>
  );
}
