import { t } from "@lingui/core/macro";
import type { Actions } from "~/components/staff/actions";
import { showFailure } from "~/components/staff/failure-toast";
import { useIsHome } from "~/lib/bar-kind";
import { isPlanned, useChangePartyPlan, usePartyPlan } from "~/lib/party-plan";
import type { SelectionState } from "./use-selection";

/** Returns an owner's actions on the whole menu that apply just now. */
export function useMenuActions(bar: string, selection: SelectionState): Actions {
  const isHome = useIsHome(bar);
  const plan = usePartyPlan(bar).data;
  const changePlan = useChangePartyPlan(bar, showFailure);
  return [
    // A home bar has a button for this.
    !isHome && !isPlanned(plan) && { label: t`Plan a party`, onAction: () => selection.openForParty([]) },
    plan?.is_menu_on && { label: t`Back to full menu`, onAction: () => changePlan.mutate({ is_menu_on: false }) },
  ];
}
