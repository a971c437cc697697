import type { ChoiceRequest, NewSale } from "~/client/types.gen";
import { createIdempotencyKey } from "~/lib/idempotency";
import { onStoredElsewhere, readStored, writeStored } from "~/lib/storage";
import { createStore, type Store } from "~/lib/store";

export const QUANTITY_MAX = 100; // This matches the API's limit.

export interface Line {
  product_id: string;
  quantity: number;
  choices: ChoiceRequest[];
  note: string;
}

/** The sale that is being rung up. It survives a reload, signing out and a switch of staff. */
export interface Ticket {
  /** The idempotency key. It is kept even after refusals, so that a delayed earlier attempt cannot sell twice. */
  key: string;
  lines: Line[];
  isServed: boolean;
  /** The tab, if staff selected it before adding drinks. */
  tab?: { id: string; label: string } | undefined;
  /** The request, stored before it is sent. It is retried, and the ticket is locked, until a definite response. */
  sent?: NewSale | undefined;
  refusal?: string | undefined;
}

export function emptyTicket(isServed = true): Ticket {
  return { key: createIdempotencyKey(), lines: [], isServed };
}

const tickets = new Map<string, Store<Ticket>>(); // There is one ticket per bar.

/** Returns the bar's ticket. All browser tabs share it, so that none overwrites another's unconfirmed sale. */
export function ticketAt(bar: string): Store<Ticket> {
  const known = tickets.get(bar);
  if (known !== undefined) return known;
  const name = `ticket.${bar}`;
  const read = () =>
    readStored(name, (value) => (Array.isArray((value as Ticket).lines) ? (value as Ticket) : null)) ?? emptyTicket();
  const memory = createStore(read());
  onStoredElsewhere(name, () => memory.set(read()));
  const store = {
    ...memory,
    set(ticket: Ticket) {
      writeStored(name, ticket);
      memory.set(ticket);
    },
  };
  tickets.set(bar, store);
  return store;
}

export function changeTicket(bar: string, change: Partial<Ticket>): void {
  const store = ticketAt(bar);
  if (store.get().sent === undefined) store.set({ ...store.get(), refusal: undefined, ...change });
}

/** Returns a key that is equal for the lines that `merged` combines. */
export function keyOfLine({ product_id, choices, note }: Line): string {
  return JSON.stringify([product_id, choices, note]);
}

/** Combines equal drinks into one line, and drops lines with a quantity of 0. */
export function merged(lines: readonly Line[]): Line[] {
  const byDrink = new Map<string, Line>();
  for (const line of lines) {
    const drink = keyOfLine(line);
    const quantity = Math.min(QUANTITY_MAX, line.quantity + (byDrink.get(drink)?.quantity ?? 0));
    if (quantity > 0) byDrink.set(drink, { ...line, quantity });
  }
  return [...byDrink.values()];
}

/** Applies new choices or a new note to `count` of one line's drinks, and returns all lines. */
export function withChoices(
  lines: readonly Line[],
  line: Line,
  count: number,
  chosen: Pick<Line, "choices" | "note">,
): Line[] {
  const changed = { ...line, ...chosen, quantity: count };
  return merged(lines.flatMap((one) => (one === line ? [{ ...one, quantity: one.quantity - count }, changed] : [one])));
}

let lastSoldId: string | undefined;

export function noteSoldHere(orderId: string): void {
  lastSoldId = orderId;
}

export function isSoldHere(orderId: string): boolean {
  return orderId === lastSoldId;
}

type Drinks = readonly { product_id: string; quantity?: number }[];

function keyOfDrinks(lines: Drinks): string {
  return lines
    .flatMap(({ product_id, quantity = 1 }) => Array<string>(quantity).fill(product_id))
    .toSorted()
    .join();
}

/** Returns whether an order may be the ticket's sale, which can reach the board before its response arrives. */
export function matchesUnconfirmedSale({ sent }: Ticket, order: { lines: Drinks }): boolean {
  return sent?.is_served === false && keyOfDrinks(sent.lines) === keyOfDrinks(order.lines);
}
