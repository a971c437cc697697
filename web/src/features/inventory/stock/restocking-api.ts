import { useQuery, useQueryClient } from "@tanstack/react-query";
import { listDeliveries, makeBatch, receiveDelivery, removeBatchRecipe, saveBatchRecipe } from "~/client/sdk.gen";
import type { BatchRecipeRequest, BatchRequest, DeliveryRequest } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { useIdempotentMutation, type KeyHeader } from "~/lib/idempotent-mutation";
import type { Ingredient } from "./api";

function useStockChange<T, R>(bar: string, mutationFn: (change: T, headers: KeyHeader) => Promise<R>) {
  const queryClient = useQueryClient();
  return useIdempotentMutation({
    mutationFn,
    // Not awaited: the form's own callbacks must run even if the refreshed page no longer shows it.
    onSettled: () => void queryClient.invalidateQueries({ queryKey: ["stock", bar] }),
  });
}

const asSeen = ({ id, version }: Ingredient) => ({
  path: { ingredient_id: id },
  headers: { "If-Match": `"${version}"` },
});

/** Records a delivery with the draft's idempotency key, which survives a reload. */
export const useReceiveDelivery = (bar: string) =>
  useStockChange(bar, ({ body, key }: { body: DeliveryRequest; key: string }) =>
    unwrap(receiveDelivery({ path: { bar }, headers: { "Idempotency-Key": key }, body })),
  );

export const useRecentDeliveries = (bar: string) =>
  useQuery({
    queryKey: ["stock", bar, "deliveries"],
    queryFn: () => unwrap(listDeliveries({ path: { bar }, query: { limit: 5 } })),
  });

export const useMakeBatch = (bar: string, ingredient: Ingredient) =>
  useStockChange(bar, (body: BatchRequest, keyHeader) => {
    const { path, headers } = asSeen(ingredient);
    return unwrap(makeBatch({ path, headers: { ...headers, ...keyHeader }, body }));
  });

/** Null removes the recipe. */
export const useSaveBatchRecipe = (bar: string, ingredient: Ingredient) =>
  useStockChange(bar, (body: BatchRecipeRequest | null) =>
    unwrap(body === null ? removeBatchRecipe(asSeen(ingredient)) : saveBatchRecipe({ ...asSeen(ingredient), body })),
  );
