import { useQuery } from "@tanstack/react-query";
import { useEffect } from "react";
import { quoteOrder } from "~/client/sdk.gen";
import type { QuoteAnswer } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { useIsOnline } from "~/lib/connection";
import { useAccount } from "~/lib/session";
import { useNow } from "~/lib/time";
import { cartOf, useCart, type Submission } from "./cart";
import { toRequest } from "./cart-lines";
import { beginSubmission, releaseSubmission } from "./submission";
import { waitingBar, type WaitingBar } from "./waiting-bar";

/** An order queued offline is sent without confirmation until it is this old. */
export const WAITING_MS_MAX = 10 * 60_000;

const REFRESH_MS = 15_000; // The bar may resume ordering or restock.

/** Queues an order, so that whichever page the guest is on sends it. */
export function queueOrder(at: WaitingBar, terms: Pick<Submission, "totalMinor" | "lines" | "sentAtMs">): void {
  if (cartOf(at.barId).get().lines.length === 0) return; // Another tab has placed it in the meantime.
  beginSubmission(at.barId, { ...terms, isWaiting: true });
  waitingBar.set(at);
}

/** The reason why a queued order is not sent automatically. */
export type Doubt = "old" | "signed_out" | "paused" | "short" | "replaced" | "price";

/** Returns the reason to ask the guest before sending a queued order, or null if nothing has changed. */
export function findHoldReason(
  { sentAtMs, accountId, totalMinor }: Submission,
  quote: QuoteAnswer,
  askerId: string | undefined,
  nowMs: number,
): Doubt | null {
  if (askerId === undefined) return "signed_out";
  if (quote.ordering_state === "paused") return "paused";
  if (quote.shortages.length > 0) return "short";
  if (quote.lines.some(({ substitutions }) => substitutions.length > 0)) return "replaced";
  if (quote.total_minor !== totalMinor) return "price";
  // A clock set back must not make an old order look recent.
  return Math.abs(nowMs - sentAtMs) > WAITING_MS_MAX || accountId !== askerId ? "old" : null;
}

/**
 * Watches this bar's queued order, and sends it once the browser is online, provided that nothing has changed. Several
 * tabs can do this safely, because they share the order's idempotency key.
 */
export function useWaitingOrder(barId: string) {
  const { submission } = useCart(barId);
  const waiting = submission?.isWaiting === true ? submission : null;
  const isOnline = useIsOnline();
  const askerId = useAccount()?.id;
  const now = useNow(REFRESH_MS);
  const asked = useQuery({
    queryKey: ["waiting-quote", barId, waiting?.key],
    queryFn: () => unwrap(quoteOrder({ path: { bar: barId }, body: { lines: waiting?.lines.map(toRequest) ?? [] } })),
    enabled: waiting !== null && isOnline,
    staleTime: 0,
    refetchInterval: REFRESH_MS,
  });
  const quote = isOnline && !asked.isFetching ? asked.data : undefined;
  const doubt = waiting === null || quote === undefined ? null : findHoldReason(waiting, quote, askerId, now);
  const isReady = waiting !== null && quote !== undefined && doubt === null;
  const key = waiting?.key;
  useEffect(() => {
    if (isReady && key !== undefined) releaseSubmission(barId, key);
  }, [barId, isReady, key]);
  return { waiting, isOnline, doubt, quote: asked.data, error: isOnline ? asked.error : null };
}
