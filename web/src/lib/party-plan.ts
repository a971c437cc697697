import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { getPartyPlan, planParty } from "~/client/sdk.gen";
import type { PartyPlanAnswer, PartyPlanPatch } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { readWithMinIndex, unwrapWrite } from "~/lib/bar-news";
import { useRefreshOn } from "~/lib/refresh-on";
import { showPushed } from "~/lib/refresh-queries";

export type PartyPlan = PartyPlanAnswer;

/** The drinks list starts choosing the party's drinks when its address has this fragment. */
export const CHOOSE_DRINKS_HASH = "party-drinks";

/** The shopping page shows the party's list when its address has this fragment. It must differ from the one above,
 * because the page being left also sees the new address. */
export const PARTY_LIST_HASH = "party";

export const partyPlanKey = (bar: string) => ["party-plan", bar];

export const isPlanned = (plan: PartyPlan | undefined) => plan !== undefined && plan.product_ids.length > 0;

/** The bar's party and its shopping list, kept current by the live stream. */
export function usePartyPlan(bar: string) {
  const queryKey = partyPlanKey(bar);
  useRefreshOn(bar, /^(menu|stock|order)\./, queryKey);
  return useQuery({
    queryKey,
    queryFn: () => readWithMinIndex(bar, (headers) => unwrap(getPartyPlan({ path: { bar }, headers }))),
  });
}

/** Returns a function that tells whether the party menu keeps a drink from guests. */
export function useIsLeftOut(bar: string) {
  const plan = usePartyPlan(bar).data;
  return ({ id }: { id: string }) => plan?.is_menu_on === true && !plan.product_ids.includes(id);
}

/** Changes the named fields of the plan. Changes are sent one after another, so the last one wins. */
export function useChangePartyPlan(bar: string, onError: (error: Error) => void) {
  const queryClient = useQueryClient();
  return useMutation({
    scope: { id: `party-plan ${bar}` },
    mutationFn: (body: PartyPlanPatch) => unwrapWrite(bar, planParty({ path: { bar }, body })),
    onSuccess: (plan) => showPushed(queryClient, partyPlanKey(bar), () => plan),
    onError,
  });
}
