import { expect, it } from "vitest";
import type { QuoteAnswer } from "~/client/types.gen";
import { findHoldReason } from "./waiting-order";

const MINUTE_MS = 60_000;
const made = { key: "k", lines: [], sentAtMs: 1e12, accountId: "ada", totalMinor: 1150, isWaiting: true };
const quote: QuoteAnswer = { currency: "EUR", lines: [], ordering_state: "open", shortages: [], total_minor: 1150 };
const quantity = { amount: "1", unit: "ml", base: 1 } as never;
const shortage = { ingredient_id: "gin", name: "Gin", needed: quantity, available: quantity };
const replaced = { substitutions: [{ name: "Vodka", instead_of: "Gin", servings: 1 }] } as never;

it.each([
  ["is unchanged", {}, "ada", 5, null],
  ["is older than ten minutes", {}, "ada", 11, "old"],
  ["is from a clock that was ahead", {}, "ada", -60, "old"],
  ["was made by somebody else", {}, "bob", 5, "old"],
  ["has nobody signed in", {}, undefined, 5, "signed_out"],
  ["costs more", { total_minor: 1250 }, "ada", 5, "price"],
  ["costs less", { total_minor: 1050 }, "ada", 5, "price"],
  ["cannot be made", { shortages: [shortage] }, "ada", 5, "short"],
  ["needs a substitute", { lines: [replaced] }, "ada", 5, "replaced"],
  ["is for a bar that has paused", { ordering_state: "paused" }, "ada", 5, "paused"],
] as const)(
  "decides whether to ask about a queued order that %s (case %#)",
  (_, change, askerId, ageMinutes, doubt) => {
    const now = made.sentAtMs + ageMinutes * MINUTE_MS;
    expect(findHoldReason(made, { ...quote, ...change } as QuoteAnswer, askerId, now)).toBe(doubt);
  },
);
