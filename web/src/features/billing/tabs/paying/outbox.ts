import type { NewPayment } from "~/client/types.gen";
import { classifyFailure } from "~/lib/failure";
import { describeError } from "~/lib/problem";
import { onStoredElsewhere, readStored, writeStored } from "~/lib/storage";
import { createStore, useStore } from "~/lib/store";
import { sumOf } from "../amounts";
import type { Tab } from "../api";

/**
 * A payment that staff have taken and the server has not confirmed.
 *
 * Every payment is stored in this outbox before it is sent, online or offline, and always uses the same idempotency
 * key. It is removed once it is recorded or staff have read the refusal. Signing out keeps it, because the cash was
 * still taken.
 */
export interface Taken {
  key: string;
  bar: string;
  tabId: string;
  /** The tab's display name. */
  label: string;
  at: string;
  currency: string;
  /** The amount received, including tip and rounding. */
  totalMinor: number;
  body: NewPayment;
  refusal?: string;
}

/** The outbox's limit: more than one person takes in an evening, and well within the browser's storage quota. */
export const TAKEN_MAX = 500;
export const RESPONSE_MS_MAX = 15_000; // Bad Wi-Fi can drop a request without an error.
export const RETRY_MS = 2_000; // About one election. Retries never stop: only this device has the payment.
const STORED_AS = "payments";

function readTaken(): Taken[] {
  return readStored(STORED_AS, (value) => (value as Taken[]).filter((one) => typeof one?.body === "object")) ?? [];
}

export const outbox = createStore(readTaken());
/** False if the browser's storage is full or blocked. Pending payments are then lost when the page closes. */
export const isDurable = createStore(true);

// Read the storage again, because another browser tab may have just written to it.
const current = () => (isDurable.get() ? readTaken() : outbox.get());
onStoredElsewhere(STORED_AS, () => outbox.set(current()));

function write(payments: Taken[]): void {
  writeStored(STORED_AS, payments);
  isDurable.set(JSON.stringify(readTaken()) === JSON.stringify(payments));
  outbox.set(payments);
}

export function keepPayment(payment: Taken): void {
  if (!current().some(({ key }) => key === payment.key)) write([...current(), payment]);
}

export function forgetPayment(payment: Taken): void {
  write(current().filter(({ key }) => key !== payment.key));
}

export function useOutboxPayments(bar: string): Taken[] {
  return useStore(outbox).filter((payment) => payment.bar === bar);
}

export function isWaiting(payment: Taken): boolean {
  return payment.refusal === undefined;
}

/** Sends the pending payments in the order they were taken, and stops at the first without a definite response. */
export async function sendWaiting(bar: string, send: (payment: Taken) => Promise<void>): Promise<void> {
  for (const payment of current().filter((one) => one.bar === bar && isWaiting(one))) {
    try {
      await send(payment);
      forgetPayment(payment);
    } catch (error) {
      const failure = classifyFailure(error);
      if (failure !== "refused" && failure !== "key_used") return;
      const refused = { ...payment, refusal: describeError(error) };
      // The server reports a used key only if the payment was already recorded.
      if (failure === "key_used") forgetPayment(payment);
      else write(current().map((one) => (one.key === payment.key ? refused : one)));
    }
  }
}

/** Returns the tab's pending payments that `tab` does not include yet. */
export function waitingFor(tab: Tab, payments: readonly Taken[]): Taken[] {
  return payments.filter(
    (one) => one.tabId === tab.id && isWaiting(one) && one.body.payments_seen >= tab.payments.length,
  );
}

/** Predicts the tab after its pending payments. Only the server knows how a custom amount is spread over the lines. */
export function withPendingPayments(tab: Tab, payments: readonly Taken[]): Tab {
  const waiting = waitingFor(tab, payments).map(({ body }) => body);
  const dueOf = (numbers: number[]) => sumOf(numbers, (number) => tab.lines[number - 1]?.due_minor ?? 0);
  const paid = new Set(
    waiting.flatMap(({ lines, amount_minor }) => (lines && dueOf(lines) <= amount_minor ? lines : [])),
  );
  const settle = (line: Tab["lines"][number]) =>
    paid.has(line.number) ? { ...line, due_minor: 0, paid_minor: line.standing_minor } : line;
  const minor = sumOf(waiting, ({ amount_minor }) => amount_minor);
  return {
    ...tab,
    lines: tab.lines.map(settle),
    paid_minor: tab.paid_minor + minor,
    balance_minor: tab.balance_minor - minor,
  };
}
