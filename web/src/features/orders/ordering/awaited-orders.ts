import { accountStore } from "~/lib/account-store";
import { readStored, writeStored } from "~/lib/storage";
import { createStore } from "~/lib/store";

const STORED_AS = "ready.awaited";
const IDS_KEPT_MAX = 20;

interface AwaitedOrders {
  accountId: string | undefined;
  ids: readonly string[];
}

/** The orders that the guest still waits for, as far as this device knows. They outlast a reload and a lost stream. */
export const awaitedOrders = createStore(
  readStored(STORED_AS, (value) =>
    Array.isArray((value as AwaitedOrders | null)?.ids) ? (value as AwaitedOrders) : null,
  ),
);

/** Returns null if this device has seen none of the signed-in account's orders yet. */
export function ownAwaitedIds(kept: AwaitedOrders | null): readonly string[] | null {
  return kept !== null && kept.accountId === accountStore.get()?.id ? kept.ids : null;
}

export function setAwaitedIds(ids: readonly string[]): void {
  const kept = { accountId: accountStore.get()?.id, ids: ids.slice(0, IDS_KEPT_MAX) };
  writeStored(STORED_AS, kept);
  awaitedOrders.set(kept);
}

export function markAwaited(orderId: string, isAwaited: boolean): void {
  const others = (ownAwaitedIds(awaitedOrders.get()) ?? []).filter((id) => id !== orderId);
  setAwaitedIds(isAwaited ? [orderId, ...others] : others);
}
