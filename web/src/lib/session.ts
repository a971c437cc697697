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

/** What the signed-in person must not have. */
export function useAllergies(): readonly string[] {
  return useAccount()?.allergens ?? NOTHING;
}

/** Forgets what the account that left could see. */
export function forgetOnSignOut(queryClient: QueryClient): void {
  let previousId = accountStore.get()?.id;
  accountStore.subscribe(() => {
    const id = accountStore.get()?.id;
    if (previousId !== undefined && id !== previousId)
      queryClient.removeQueries({ predicate: ({ meta }) => meta?.isPublic !== true });
    // Members and staff have prices of their own.
    if (id !== previousId) void queryClient.invalidateQueries({ queryKey: ["menu"] });
    previousId = id;
  });
}

/** The signed-in account with the bars that it works at. Also notices that the session ended
 * while this browser was away. Asks nothing for a guest. */
export function useProfile() {
  const known = useAccount();
  return useQuery({
    queryKey: ["me", known?.id],
    queryFn: async () => {
      const me = await unwrap(getProfile({}));
      rememberAccount(me);
      return me;
    },
    enabled: known !== null,
    staleTime: 60_000,
    refetchOnMount: ({ state }) => state.isInvalidated, // The stream tells of new roles and of a session's end.
    meta: { isKept: known?.role === "merchant" }, // Staff settle tabs without a network.
  });
}

/** Whether the signed-in account owns the bar: others don't see what only owners may change. */
export function useIsOwner(bar: string): boolean {
  const profile = useProfile();
  return profile.data?.bars.some(({ id, slug, role }) => (bar === slug || bar === id) && role === "owner") ?? false;
}
