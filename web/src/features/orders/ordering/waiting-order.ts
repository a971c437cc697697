import { useQuery } from "@tanstack/react-query";
import { useEffect } from "react";
import { quoteOrder } from "~/client/sdk.gen";
import type { QuoteAnswer } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { useIsOnline } from "~/lib/connection";
import { useAccount } from "~/lib/session";
import { useNow } from "~/lib/time";
import { releaseSubmission, toRequest, useCart, type Submission } from "./cart";

/** For so long an order that waits for the network is sent without another question. */
export const WAITING_MS_MAX = 10 * 60_000;

const REFRESH_MS = 15_000; // The bar takes orders again, or has restocked.

/** Why a waiting order is not sent by itself. */
export type Doubt = "old" | "signed_out" | "paused" | "short" | "replaced" | "price";

/** What the guest has to be asked about before the order goes out; null: nothing, it is what they wanted. */
export function findDoubt(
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
  // A clock that was set back makes nothing young.
  return Math.abs(nowMs - sentAtMs) > WAITING_MS_MAX || accountId !== askerId ? "old" : null;
}

/**
 * Follows the order that waits for the network at this bar, and sends it once there is one and nothing about
 * it has changed. Any number of pages may do so: the order keeps its key.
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
  const doubt = waiting === null || quote === undefined ? null : findDoubt(waiting, quote, askerId, now);
  const isReady = waiting !== null && quote !== undefined && doubt === null;
  const key = waiting?.key;
  useEffect(() => {
    if (isReady && key !== undefined) releaseSubmission(barId, key);
  }, [barId, isReady, key]);
  return { waiting, isOnline, doubt, quote: asked.data, error: isOnline ? asked.error : null };
}
