import { useMutation, useQueryClient, type QueryClient } from "@tanstack/react-query";
import { showToast } from "~/components/toasts";
import { addFavourite, removeFavourite } from "~/client/sdk.gen";
import { accountStore } from "~/lib/account-store";
import { unwrap } from "~/lib/api";
import { ApiProblem, describeError } from "~/lib/problem";
import { FAVOURITES, keepFavourite, keptFavourites } from "./favourites";

/** Adds or removes a favourite optimistically. If the server refuses, it rolls back and shows an error. */
export function useMarkFavourite() {
  const queryClient = useQueryClient();
  return useMutation({
    mutationFn: async ({ id, isFavourite }: { id: string; isFavourite: boolean }) => {
      if (accountStore.get() === null) return;
      const path = { product_id: id };
      await unwrap(isFavourite ? addFavourite({ path }) : removeFavourite({ path }));
    },
    onMutate: async ({ id, isFavourite }) => {
      const isGuest = accountStore.get() === null;
      if (isGuest || !isFavourite) keepFavourite(id, isFavourite);
      if (isGuest) return;
      await queryClient.cancelQueries({ queryKey: FAVOURITES });
      queryClient.setQueryData<readonly string[]>(FAVOURITES, (ids = []) => {
        const others = ids.filter((one) => one !== id);
        return isFavourite ? [id, ...others] : others;
      });
    },
    onError: (error) => showToast(describeError(error), { isBad: true }),
    onSettled: () => queryClient.invalidateQueries({ queryKey: FAVOURITES }),
  });
}

const REFUSALS = new Set([404, 409, 422]); // The drink is gone or the list is full, so retrying is useless.
let isMoving = false;

/**
 * Uploads this device's favourites to the signed-in account, oldest first to preserve their order. Those that the
 * server refuses (a deleted drink, or too many) are dropped. Those without a response stay on the device.
 */
export async function moveFavourites(queryClient: QueryClient): Promise<void> {
  if (isMoving || accountStore.get() === null || keptFavourites.get().length === 0) return;
  isMoving = true;
  try {
    for (const id of keptFavourites.get().toReversed()) {
      await unwrap(addFavourite({ path: { product_id: id } })).catch((error: unknown) => {
        if (!(error instanceof ApiProblem) || !REFUSALS.has(error.status)) throw error;
      });
      keepFavourite(id, false);
    }
  } catch {
    // The next page load tries again.
  } finally {
    isMoving = false;
    void queryClient.invalidateQueries({ queryKey: FAVOURITES });
  }
}
