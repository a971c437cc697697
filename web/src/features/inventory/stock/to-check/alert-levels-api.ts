import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { answerThresholdOffers, listThresholdOffers } from "~/client/sdk.gen";
import type { IngredientAnswer, ThresholdChoiceRequest } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { readWithMinIndex } from "~/lib/bar-news";
import { useRefreshOn } from "~/lib/refresh-on";

/** Loads the offered alert levels, unless every tracked ingredient's is automatic or the owner's already. */
export function useThresholdOffers(bar: string, ingredients: readonly IngredientAnswer[] | undefined) {
  const queryKey = ["stock", bar, "threshold-offers"];
  const enabled = (ingredients ?? []).some((item) => item.tracking === "exact" && item.threshold_source === null);
  useRefreshOn(bar, /^menu\./, queryKey);
  const offers = useQuery({
    queryKey,
    enabled,
    queryFn: () => readWithMinIndex(bar, (headers) => unwrap(listThresholdOffers({ path: { bar }, headers }))),
  });
  return enabled ? offers.data?.items : undefined;
}

export function useAnswerThresholdOffers(bar: string) {
  const queryClient = useQueryClient();
  return useMutation({
    mutationFn: (items: ThresholdChoiceRequest[]) => unwrap(answerThresholdOffers({ path: { bar }, body: { items } })),
    onSettled: () => queryClient.invalidateQueries({ queryKey: ["stock", bar] }),
  });
}
