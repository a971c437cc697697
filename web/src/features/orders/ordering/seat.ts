import { useIsMutating, useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { getProfile, leaveSeat, sitDown, takeSeat, updateProfile } from "~/client/sdk.gen";
import { accountStore, rememberAccount, type Account } from "~/lib/account-store";
import { ALLERGENS } from "~/lib/allergens";
import { unwrap } from "~/lib/api";
import { openSession } from "~/lib/open-session";
import { ApiProblem, ConnectionLost } from "~/lib/problem";
import { profileOptions } from "~/lib/session";
import { readStored, writeStored } from "~/lib/storage";
import { forgetScan, type Scan } from "~/lib/visit";

/** Joining a table. A guest continues only through this browser's session; a name is just what the bar calls out. */

const STORED_AS = "seat";
const JOINING = { mutationKey: ["join-table"] };
const RETRIES_MAX = 8; // With one retry per second, this outlasts a failover.
const RETRY_DELAY_MS = 1_000;

/** The table that this browser joined, and the account that sat down. Staff may since have moved its tab. */
export interface Seat {
  accountId: string;
  barId: string;
  tableId: string;
}

export interface Seating {
  /** The table that the server has the account at in this bar. */
  tableId: string | undefined;
  /** A table guest's session is valid at only one bar. */
  canOrder: boolean;
  isStaff: boolean;
  /** Whether checkout must join the scanned table. It is `optional` if that would end a session that can order. */
  need: "no" | "optional" | "as-guest" | "as-self";
}

export function useSeating(account: Account | null, barId: string, scan: Scan | null): Seating {
  // Refetched with every cart, because staff may have moved the tab.
  const profile = useQuery({ ...profileOptions(account), enabled: account !== null, refetchOnMount: "always" }).data;
  const stored = readStored(STORED_AS, (value) => value as Seat | null);
  const joined = stored?.accountId === account?.id ? stored : null;
  const isGuest = account?.role === "guest";
  const isStaff = profile?.bars.some(({ id }) => id === barId) ?? account?.role === "merchant";
  const canOrder = account !== null && !(isGuest && joined !== null && joined.barId !== barId);
  const tableId = profile?.seat?.bar_id === barId ? profile.seat.table_id : undefined;
  const seating = { tableId, canOrder, isStaff };
  if (scan === null) return { ...seating, need: "no" };
  if (!canOrder) return { ...seating, need: "as-guest" };
  // A scan that was used already must not take a party back to the table that it has left.
  const isUsed = joined?.tableId === scan.tableId && (isGuest || profile === undefined || tableId !== undefined);
  if (isUsed || tableId === scan.tableId) return { ...seating, need: "no" };
  return { ...seating, need: isGuest || isStaff ? "optional" : "as-self" };
}

export function hasJoinedTable(): boolean {
  return readStored(STORED_AS, Boolean) === true;
}

export function rememberSeat(seat: Seat): void {
  writeStored(STORED_AS, seat);
}

/** Seats the signed-in customer or, given a name, signs a new guest in, who keeps the allergies of the old session. */
export function useJoinTable() {
  const queryClient = useQueryClient();
  return useMutation({
    ...JOINING,
    mutationFn: async ({ barId, tableId, code, name }: Scan & { name: string | null }) => {
      const path = { bar: barId, table_id: tableId };
      if (name === null) {
        const { id } = await unwrap(takeSeat({ path, body: { code } }));
        rememberSeat({ accountId: id, barId, tableId });
        void queryClient.invalidateQueries({ queryKey: ["me"] });
        return;
      }
      const allergens = ALLERGENS.filter((one) => accountStore.get()?.allergens?.includes(one));
      const account = await openSession(sitDown({ path, body: { code, display_name: name } }));
      rememberSeat({ accountId: account.id, barId, tableId });
      rememberAccount({ ...account, allergens });
      if (allergens.length > 0) rememberAccount(await unwrap(updateProfile({ body: { allergens } })));
    },
    // A guest whose response was lost has no orders and no tab, so joining again is harmless.
    retry: (failures, error) =>
      failures < RETRIES_MAX &&
      (error instanceof ConnectionLost || (error instanceof ApiProblem && error.isIndefinite)),
    retryDelay: RETRY_DELAY_MS,
  });
}

/** Lets a signed-in customer order without a table again. */
export function useLeaveTable(barId: string) {
  const queryClient = useQueryClient();
  return useMutation({
    mutationFn: async () => {
      const { seat } = await unwrap(getProfile({}));
      if (seat?.bar_id === barId) await unwrap(leaveSeat({}));
      forgetScan();
      writeStored(STORED_AS, null);
      await queryClient.invalidateQueries({ queryKey: ["me"] });
    },
  });
}

/** Whether a table is being joined, even if the page that began it has since closed. */
export function useIsJoining(): boolean {
  return useIsMutating(JOINING) > 0;
}
