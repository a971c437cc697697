import type { NewPayment } from "~/client/types.gen";
import { classifyFailure } from "~/lib/failure";
import { describeError } from "~/lib/problem";
import { onStoredElsewhere, readStored, writeStored } from "~/lib/storage";
import { createStore, useStore } from "~/lib/store";
import { sumOf } from "../amounts";
import type { Tab } from "../api";

/**
 * Money that was taken and that the bar has not confirmed.
 *
 * Every payment is written here before it is sent, with a network or without, and always sent with the same key.
 * It leaves when it is booked, or when a person has read why it was not. Signing out keeps it: the cash is still there.
 */
export interface Taken {
  key: string;
  bar: string;
  tabId: string;
  /** Which tab, for people. */
  label: string;
  at: string;
  currency: string;
  /** What changed hands, with tip and rounding. */
  totalMinor: number;
  body: NewPayment;
  refusal?: string;
}

/** More than one person takes in an evening, and a small part of what a browser keeps. */
export const TAKEN_MAX = 500;
export const ANSWER_MS_MAX = 15_000; // Wi-Fi that swallows a request says nothing.
export const RETRY_MS = 2_000; // About an election. Without end: nobody else knows of this money.
const STORED_AS = "payments";

function readTaken(): Taken[] {
  return readStored(STORED_AS, (value) => (value as Taken[]).filter((one) => typeof one?.body === "object")) ?? [];
}

export const outbox = createStore(readTaken());
/** False where the browser's storage is full or forbidden: payments then last as long as the page. */
export const isDurable = createStore(true);

// Another page of this browser may have written a moment ago.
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

export function useTaken(bar: string): Taken[] {
  return useStore(outbox).filter((payment) => payment.bar === bar);
}

export function isWaiting(payment: Taken): boolean {
  return payment.refusal === undefined;
}

/** Sends what waits in the order in which it was taken, until one gets no clear answer. */
export async function sendWaiting(bar: string, send: (payment: Taken) => Promise<void>): Promise<void> {
  for (const payment of current().filter((one) => one.bar === bar && isWaiting(one))) {
    try {
      await send(payment);
      forgetPayment(payment);
    } catch (error) {
      const failure = classifyFailure(error);
      if (failure !== "refused" && failure !== "key_used") return;
      const refused = { ...payment, refusal: describeError(error) };
      // Only what was booked has used its key.
      if (failure === "key_used") forgetPayment(payment);
      else write(current().map((one) => (one.key === payment.key ? refused : one)));
    }
  }
}

/** Those that `tab` does not show yet. */
export function waitingFor(tab: Tab, payments: readonly Taken[]): Taken[] {
  return payments.filter(
    (one) => one.tabId === tab.id && isWaiting(one) && one.body.payments_seen >= tab.payments.length,
  );
}

/** The tab as it will be when they are booked. How a part of an amount falls on its lines, only the bar knows. */
export function afterWaiting(tab: Tab, payments: readonly Taken[]): Tab {
  const waiting = waitingFor(tab, payments).map(({ body }) => body);
  const dueOf = (numbers: number[]) => sumOf(numbers, (number) => tab.lines[number - 1]?.due_minor ?? 0);
  const paid = new Set(
    waiting.flatMap(({ lines, amount_minor }) => (lines && dueOf(lines) === amount_minor ? lines : [])),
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
