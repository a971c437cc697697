import { useMutation, useQueryClient, type QueryClient } from "@tanstack/react-query";
import { showToast } from "~/components/toasts";
import { addFavourite, removeFavourite } from "~/client/sdk.gen";
import { accountStore } from "~/lib/account-store";
import { unwrap } from "~/lib/api";
import { ApiProblem, describeError } from "~/lib/problem";
import { FAVOURITES, keepFavourite, keptFavourites } from "./favourites";

/** Makes a drink a favourite, or none. Shown at once; taken back, and said, where the node refuses it. */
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

const REFUSALS = new Set([404, 409, 422]); // No drink any more, or one too many: no other try helps.
let isMoving = false;

/** Gives the account that is signed in what this device has kept, the oldest first, so that the order stays.
 * What the account cannot have (no longer a drink, too many) is let go; without an answer it waits here. */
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
    // Tried again with the next page that is loaded.
  } finally {
    isMoving = false;
    void queryClient.invalidateQueries({ queryKey: FAVOURITES });
  }
}
