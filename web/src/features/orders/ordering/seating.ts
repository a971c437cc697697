import { useQuery } from "@tanstack/react-query";
import { useEffect } from "react";
import type { ProfileAnswer } from "~/client/types.gen";
import type { Account } from "~/lib/account-store";
import { profileOptions, useAccount } from "~/lib/session";
import { readStored, writeStored } from "~/lib/storage";
import { useStore } from "~/lib/store";
import { lastScan, type Scan } from "~/lib/visit";

/** Decides which table an order goes to: the account's seat, or the table that was scanned. */

const STORED_AS = "seat";

/** The table that this browser joined, and the account that sat down. Staff may since have moved its tab. */
export interface Seat {
  accountId: string;
  barId: string;
  tableId: string;
  scannedAtMs?: number | undefined;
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
  return useSeatingOf(account, profile, barId, scan);
}

/** Returns the table that checkout will propose. Staff who try a table's link see that table. */
export function useNextTableId(barId: string, linkedId: string | undefined): string | undefined {
  const account = useAccount();
  const scanned = useStore(lastScan);
  const scan = scanned?.barId === barId ? scanned : null;
  const profile = useQuery({
    ...profileOptions(account),
    enabled: account !== null,
    staleTime: Infinity,
    refetchOnMount: ({ state }) => Boolean(state.data?.seat) && "always",
  }).data;
  const { tableId, isStaff, need } = useSeatingOf(account, profile, barId, scan);
  if (isStaff) return linkedId;
  return need === "as-guest" || need === "as-self" ? scan?.tableId : tableId;
}

function useSeatingOf(
  account: Account | null,
  profile: ProfileAnswer | undefined,
  barId: string,
  scan: Scan | null,
): Seating {
  const stored = readStored(STORED_AS, (value) => value as Seat | null);
  const joined = stored?.accountId === account?.id ? stored : null;
  const isGuest = account?.role === "guest";
  const isStaff = profile?.bars.some(({ id }) => id === barId) ?? account?.role === "merchant";
  const canOrder = account !== null && !(isGuest && joined !== null && joined.barId !== barId);
  const tableId = profile?.seat?.bar_id === barId ? profile.seat.table_id : undefined;
  const accountId = account?.id;
  useEffect(() => {
    // Scanning the table that one already sits at uses the scan up too.
    if (accountId && scan && tableId === scan.tableId)
      rememberSeat({ accountId, barId, tableId, scannedAtMs: scan.atMs });
  }, [accountId, barId, tableId, scan]);
  const seating = { tableId, canOrder, isStaff };
  if (scan === null) return { ...seating, need: "no" };
  if (!canOrder) return { ...seating, need: "as-guest" };
  // A scan that was used already must not take a party back to the table that it has left.
  const isUsed =
    joined?.tableId === scan.tableId &&
    (tableId === undefined ? isGuest || profile === undefined : joined.scannedAtMs === scan.atMs);
  if (isUsed || tableId === scan.tableId) return { ...seating, need: "no" };
  return { ...seating, need: isGuest || isStaff ? "optional" : "as-self" };
}

export function hasJoinedTable(): boolean {
  return readStored(STORED_AS, Boolean) === true;
}

export function rememberSeat(seat: Seat | null): void {
  writeStored(STORED_AS, seat);
}
