import { useQuery, type QueryClient } from "@tanstack/react-query";
import { getProfile } from "~/lib/first-calls";
import { accountStore, rememberAccount, type Account } from "~/lib/account-store";
import { unwrap } from "~/lib/api";
import { useStore } from "~/lib/store";

/** The account that is signed in, or null for a guest. */
export function useAccount(): Account | null {
  return useStore(accountStore);
}

const NOTHING: readonly string[] = [];

/** Returns the signed-in user's allergies. */
export function useAllergies(): readonly string[] {
  return useAccount()?.allergens ?? NOTHING;
}

function removePrivateQueries(queryClient: QueryClient): void {
  const cache = queryClient.getQueryCache();
  for (const query of cache.findAll({ predicate: ({ meta }) => meta?.isPublic !== true })) {
    cache.remove(query);
    // A component that the change neither unmounts nor renders again would watch the removed query for ever.
    setTimeout(() => {
      for (const observer of query.observers.slice()) observer.setOptions(observer.options);
    });
  }
}

/** Removes private queries from the cache when the account signs out or changes. */
export function forgetOnSignOut(queryClient: QueryClient): void {
  let previousId = accountStore.get()?.id;
  accountStore.subscribe(() => {
    const id = accountStore.get()?.id;
    if (previousId !== undefined && id !== previousId) removePrivateQueries(queryClient);
    // The menu is refetched, because members and staff have their own prices.
    if (id !== previousId) void queryClient.invalidateQueries({ queryKey: ["menu"] });
    previousId = id;
  });
}

export const profileOptions = (known: Account | null) => ({
  queryKey: ["me", known?.id],
  queryFn: async () => {
    const me = await unwrap(getProfile({}));
    rememberAccount(me);
    return me;
  },
  meta: { isKept: known?.role === "merchant" }, // Cached so that staff can settle tabs offline.
});

/** Loads the signed-in account and the bars that it works at. The request also detects a session that expired while the
 * site was closed. Guests make no request. */
export function useProfile() {
  const known = useAccount();
  return useQuery({
    ...profileOptions(known),
    enabled: known !== null,
    staleTime: 60_000,
    refetchOnMount: ({ state }) => state.isInvalidated, // The stream reports role changes and ended sessions.
  });
}

/** Whether the signed-in account owns the bar. Pages use this to hide owner-only controls. */
export function useIsOwner(bar: string): boolean {
  const profile = useProfile();
  return profile.data?.bars.some(({ id, slug, role }) => (bar === slug || bar === id) && role === "owner") ?? false;
}
