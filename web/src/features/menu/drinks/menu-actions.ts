import { t } from "@lingui/core/macro";
import { useQuery } from "@tanstack/react-query";
import { freeClassics, listTiedClassics } from "~/client/sdk.gen";
import type { Action, Actions } from "~/components/staff/actions";
import { showFailure } from "~/components/staff/failure-toast";
import { showToast } from "~/components/toasts";
import { unwrap } from "~/lib/api";
import { useIsHome } from "~/lib/bar-kind";
import { joinNames } from "~/lib/lists";
import { isPlanned, useChangePartyPlan, usePartyPlan } from "~/lib/party-plan";
import { useRefreshOn } from "~/lib/refresh-on";
import { useShelfMutation } from "~/lib/shelf-additions";
import type { SelectionState } from "./use-selection";

const NAMES_SHOWN_MAX = 3;

/** Offers to make the classics that name a bottle with any brand, if there are some. */
function useAnyBrand(bar: string, isEnabled: boolean): Action | false {
  const path = { bar };
  const queryKey = ["any-brand", bar];
  useRefreshOn(bar, /^menu\./, queryKey);
  const tied = useQuery({ queryKey, queryFn: () => unwrap(listTiedClassics({ path })), enabled: isEnabled });
  const save = useShelfMutation(() => unwrap(freeClassics({ path })));
  const onAction = () =>
    save.mutate(undefined, { onSuccess: () => showToast(t`Your classics now use any brand.`), onError: showFailure });
  const names = joinNames(tied.data?.drinks ?? [], NAMES_SHOWN_MAX);
  const label = t`Use any brand`;
  const text = t`Make ${names} with whichever brand you have? The amounts stay the same.`;
  return (
    names !== "" && { label, confirm: { question: label, answer: label, text }, isDisabled: save.isPending, onAction }
  );
}

/** Returns an owner's actions on the whole menu that apply just now. */
export function useMenuActions(bar: string, isEnabled: boolean, selection: SelectionState): Actions {
  const isHome = useIsHome(bar);
  const plan = usePartyPlan(bar).data;
  const changePlan = useChangePartyPlan(bar, showFailure);
  const anyBrand = useAnyBrand(bar, isEnabled);
  return [
    // A home bar has a button for this.
    !isHome && !isPlanned(plan) && { label: t`Plan a party`, onAction: () => selection.openForParty([]) },
    plan?.is_menu_on && { label: t`Back to full menu`, onAction: () => changePlan.mutate({ is_menu_on: false }) },
    anyBrand,
  ];
}
