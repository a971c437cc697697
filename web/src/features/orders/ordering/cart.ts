import type { RequestedChoices } from "~/lib/choices";
import { accountStore } from "~/lib/account-store";
import { createIdempotencyKey } from "~/lib/idempotency";
import { hasStorage, onStoredElsewhere, readStored, writeStored } from "~/lib/storage";
import { createStore, useStore, type Store } from "~/lib/store";

/** What a guest is about to order at one bar. Lives in this browser only, survives a reload. */

export interface CartLine {
  productId: string;
  name: string;
  quantity: number;
  note: string;
  /** Rather refused than made with anything else than the recipe has first. Unsaid, the server
   * decides: it replaces nothing for who avoids allergens. */
  noSubstitutes?: boolean;
  choices?: RequestedChoices;
}

/** An order that was sent and whose answer is not known yet, or one that waits for the network. */
export interface Submission {
  /** The Idempotency-Key: the same for every attempt, so that only one of them can count. */
  key: string;
  lines: readonly CartLine[];
  /** When it was first sent, in milliseconds since 1970; 0 where nobody wrote that down. */
  sentAtMs: number;
  /** Who sent it: keys of another account are other keys. */
  accountId: string;
  /** Made without a network and never sent; `sentAtMs` says when it was made. */
  isWaiting?: boolean;
  /** What the guest has agreed to pay in all, in minor units; the bar takes no more. */
  totalMinor?: number;
}

export interface Cart {
  lines: readonly CartLine[];
  submission: Submission | null;
}

export const LINE_QUANTITY_MAX = 100; // The API's own bounds.
export const LINES_MAX = 50;
const RESEND_ALONE_MS_MAX = 2 * 60_000; // A fail-over or a reload; after that the guest may have ordered at the counter.
const RESEND_MS_MAX = 23 * 3_600_000; // The server knows a key for 24 hours, and clocks differ.
const EMPTY: Cart = { lines: [], submission: null };

const carts = new Map<string, Store<Cart>>();

function parseLines(value: unknown): CartLine[] | null {
  if (!Array.isArray(value)) return null;
  const lines = value as Partial<CartLine>[];
  const isSound = lines.every(
    ({ productId, name, quantity, note }) =>
      typeof productId === "string" &&
      typeof name === "string" &&
      typeof note === "string" &&
      Number.isInteger(quantity),
  );
  return isSound ? (lines as CartLine[]) : null;
}

function parseSubmission(value: Partial<Record<keyof Submission, unknown>> | null | undefined): Submission | null {
  const lines = parseLines(value?.lines);
  if (typeof value?.key !== "string" || lines === null) return null;
  const { key, sentAtMs, accountId, totalMinor, isWaiting } = value;
  return {
    key,
    lines,
    sentAtMs: typeof sentAtMs === "number" ? sentAtMs : 0,
    accountId: typeof accountId === "string" ? accountId : "",
    ...(typeof totalMinor === "number" ? { totalMinor } : {}),
    ...(isWaiting === true ? { isWaiting } : {}),
  };
}

function parseCart(value: unknown): Cart | null {
  const stored = value as { lines?: unknown; submission?: Partial<Record<keyof Submission, unknown>> | null } | null;
  const lines = parseLines(stored?.lines);
  if (lines === null) return null;
  return { lines, submission: parseSubmission(stored?.submission) };
}

const storedName = (barId: string) => `cart.${barId}`;

/** The cart for the bar with this id, the same on all pages of this browser. */
export function cartOf(barId: string): Store<Cart> {
  let cart = carts.get(barId);
  if (cart === undefined) {
    const stored = storedName(barId);
    const created = createStore(readStored(stored, parseCart) ?? EMPTY);
    created.subscribe(() => writeStored(stored, created.get() === EMPTY ? null : created.get()));
    onStoredElsewhere(stored, () => created.set(readStored(stored, parseCart) ?? EMPTY));
    carts.set(barId, created);
    cart = created;
  }
  return cart;
}

export function useCart(barId: string): Cart {
  return useStore(cartOf(barId));
}

/** Equal for what is one line. */
export function keyOfLine({ productId, note, choices = [] }: CartLine): string {
  return JSON.stringify([productId, note, choices]);
}

function isSame(one: CartLine, other: CartLine): boolean {
  return keyOfLine(one) === keyOfLine(other);
}

/** Puts `quantity` of a drink in the cart; the same drink with the same choices and note is one line. */
export function addToCart(barId: string, line: CartLine): void {
  const cart = cartOf(barId);
  const { lines, submission } = cart.get();
  const index = lines.findIndex((one) => isSame(one, line));
  const found = lines[index];
  if (found === undefined) {
    // Nobody has said what a substitute contains. Here they see it, and can choose otherwise.
    const choice = (accountStore.get()?.allergens ?? []).length > 0 ? { noSubstitutes: true } : {};
    if (lines.length < LINES_MAX) cart.set({ lines: [...lines, { ...line, ...choice }], submission });
    return;
  }
  const quantity = Math.min(LINE_QUANTITY_MAX, found.quantity + line.quantity);
  cart.set({ lines: lines.with(index, { ...found, quantity }), submission });
}

/** Sets how many a line asks for; none takes the line out. */
export function setQuantity(barId: string, index: number, quantity: number): void {
  const cart = cartOf(barId);
  const { lines, submission } = cart.get();
  const line = lines[index];
  if (line === undefined) return;
  cart.set({ lines: quantity < 1 ? lines.toSpliced(index, 1) : lines.with(index, { ...line, quantity }), submission });
}

/** Puts another drink in the place of one, as many of it and with the same note. */
export function replaceDrink(barId: string, index: number, productId: string, name: string): void {
  const cart = cartOf(barId);
  const { lines, submission } = cart.get();
  const line = lines[index];
  if (line !== undefined)
    cart.set({ lines: lines.with(index, { ...line, productId, name, choices: undefined }), submission });
}

/** Whether the bar may replace what has run out. */
export function allowSubstitutes(barId: string, index: number, isAllowed: boolean): void {
  const cart = cartOf(barId);
  const { lines, submission } = cart.get();
  const line = lines[index];
  if (line !== undefined) cart.set({ lines: lines.with(index, { ...line, noSubstitutes: !isAllowed }), submission });
}

/** The line as the API takes it. */
export function toRequest({ productId, quantity, note, noSubstitutes, choices }: CartLine) {
  return {
    product_id: productId,
    quantity,
    note,
    ...(choices === undefined ? {} : { choices: [...choices] }),
    ...(noSubstitutes === undefined ? {} : { allow_substitutes: !noSubstitutes }),
  };
}

type Terms = Pick<Submission, "totalMinor" | "isWaiting">;

/** Freezes the cart into a submission with a key of its own. Keeps one that is under way. */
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
 * Lets a waiting order go out. From here on it counts as sent, whatever happens to this page, and so keeps its
 * key. Does nothing where another page has sent it or taken it back.
 */
export function releaseSubmission(barId: string, key: string, agreedMinor?: number): void {
  const cart = cartOf(barId);
  // A page that slept may not have heard of the others yet.
  if (hasStorage()) cart.set(readStored(storedName(barId), parseCart) ?? EMPTY);
  const { lines, submission } = cart.get();
  if (submission?.key !== key || submission.isWaiting !== true) return;
  const accountId = accountStore.get()?.id ?? "";
  const totalMinor = agreedMinor ?? submission.totalMinor;
  cart.set({ lines, submission: { key, lines: submission.lines, sentAtMs: Date.now(), accountId, totalMinor } });
}

/**
 * How a submission without an answer may be sent again: by the page itself, by a tap, or never,
 * because the server would take it for another order. Who is signed out may still sign in again.
 */
export function wayToResend(
  { sentAtMs, accountId }: Submission,
  askerId: string | undefined,
  nowMs: number,
): "alone" | "by_tap" | "never" {
  const ageMs = Math.abs(nowMs - sentAtMs); // A clock that was set back makes nothing young.
  if (ageMs > RESEND_MS_MAX || (askerId !== undefined && askerId !== accountId)) return "never";
  return askerId !== undefined && ageMs <= RESEND_ALONE_MS_MAX ? "alone" : "by_tap";
}

/** The submission is over. One that was refused leaves the cart as it is; otherwise what it asked for
 * is taken out, and what was added since stays. */
export function endSubmission(barId: string, { key, lines: sent }: Submission, isRefused: boolean): void {
  const cart = cartOf(barId);
  const { lines, submission } = cart.get();
  if (submission?.key !== key) return; // Ended before, by another page of this visit.
  const rest = isRefused
    ? lines
    : lines.flatMap((line) => {
        const quantity = line.quantity - (sent.find((one) => isSame(one, line))?.quantity ?? 0);
        return quantity < 1 ? [] : [{ ...line, quantity }];
      });
  cart.set(rest.length === 0 ? EMPTY : { lines: rest, submission: null });
}

export function countInCart({ lines }: Pick<Cart, "lines">): number {
  return lines.reduce((sum, { quantity }) => sum + quantity, 0);
}
