import { accountStore } from "~/lib/account-store";
import { createIdempotencyKey } from "~/lib/idempotency";
import { cartOf, EMPTY, isSame, openedCarts, rereadCart, type Submission } from "./cart";

/** Begins, resends and ends the submission of a cart. The menu's first view does not load this. */

const AUTO_RESEND_MS_MAX = 2 * 60_000; // Covers a failover or reload. Later, the guest may have ordered in person.
const RESEND_MS_MAX = 23 * 3_600_000; // The server keeps a key for 24 hours; this allows for clock skew.

type Terms = Partial<Pick<Submission, "totalMinor" | "isWaiting" | "lines" | "sentAtMs">>;

/** Snapshots the cart as a submission with a new idempotency key, or returns the submission in flight. */
export function beginSubmission(barId: string, terms: Terms = {}): Submission {
  const cart = cartOf(barId);
  const { lines, submission } = cart.get();
  if (submission !== null) return submission;
  const accountId = accountStore.get()?.id ?? "";
  const begun = { key: createIdempotencyKey(), lines, sentAtMs: Date.now(), accountId, ...terms };
  cart.set({ lines, submission: begun });
  return begun;
}

/**
 * Releases an order that was queued offline. From now on it counts as sent and keeps its key, even if this page closes.
 * Does nothing if another tab has already sent or cancelled it.
 */
export function releaseSubmission(barId: string, key: string, agreedMinor?: number): void {
  const cart = rereadCart(barId);
  const { lines, submission } = cart.get();
  if (submission?.key !== key || submission.isWaiting !== true) return;
  const accountId = accountStore.get()?.id ?? "";
  const totalMinor = agreedMinor ?? submission.totalMinor;
  cart.set({ lines, submission: { key, lines: submission.lines, sentAtMs: Date.now(), accountId, totalMinor } });
}

/**
 * Decides how an unconfirmed submission may be resent: automatically, after a tap, or never, because the server would
 * treat it as a new order. A signed-out guest may still sign in again and resend it.
 */
export function resendPolicy(
  { sentAtMs, accountId }: Submission,
  askerId: string | undefined,
  nowMs: number,
): "alone" | "by_tap" | "never" {
  const ageMs = Math.abs(nowMs - sentAtMs); // A clock set back must not make an old order look recent.
  if (ageMs > RESEND_MS_MAX || (askerId !== undefined && askerId !== accountId)) return "never";
  return askerId !== undefined && ageMs <= AUTO_RESEND_MS_MAX ? "alone" : "by_tap";
}

/**
 * Ends a submission. A refusal leaves the cart unchanged. Otherwise the submitted drinks are removed, and drinks added
 * since then stay.
 */
export function endSubmission(barId: string, { key, lines: sent }: Submission, isRefused: boolean): void {
  // The response may arrive after the sender's session has ended.
  const cart = openedCarts().find((known) => known.get().submission?.key === key) ?? cartOf(barId);
  const { lines, submission } = cart.get();
  if (submission?.key !== key) return; // Another page has already ended this submission.
  const rest = isRefused
    ? lines
    : lines.flatMap((line) => {
        const quantity = line.quantity - (sent.find((one) => isSame(one, line))?.quantity ?? 0);
        return quantity < 1 ? [] : [{ ...line, quantity }];
      });
  cart.set(rest.length === 0 ? EMPTY : { lines: rest, submission: null });
}
