import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { accountStore, endSession, type Account } from "~/lib/account-store";
import { addToCart, cartOf, countInCart } from "./cart";
import { changeLine, toRequest } from "./cart-lines";
import { beginSubmission, endSubmission, resendPolicy } from "./submission";

const line = (name: string, quantity = 1, note = "") => ({ productId: `id-${name}`, name, quantity, note });
const ADA: Account = { id: "ada", email: "", display_name: "Ada", role: "customer" };
let bar = "";

beforeEach(() => {
  bar = `bar-${Math.random()}`;
});

afterEach(endSession);

describe("the cart", () => {
  it("merges the same drink with the same note into one line", () => {
    addToCart(bar, line("Negroni"));
    addToCart(bar, line("Negroni", 2));
    addToCart(bar, line("Negroni", 1, "no ice"));
    expect(
      cartOf(bar)
        .get()
        .lines.map(({ quantity, note }) => [quantity, note]),
    ).toEqual([
      [3, ""],
      [1, "no ice"],
    ]);
    expect(countInCart(cartOf(bar).get())).toBe(4);
  });

  it("disallows substitutes by default for a guest with allergies", () => {
    accountStore.set({ id: "ada", email: "", display_name: "Ada", role: "customer", allergens: ["milk"] });
    addToCart(bar, line("Flip"));
    accountStore.set(ADA);
    addToCart(bar, line("Negroni"));
    const asked = () =>
      cartOf(bar)
        .get()
        .lines.map((one) => toRequest(one).allow_substitutes);
    expect(asked()).toEqual([false, undefined]);
    changeLine(bar, 0, { noSubstitutes: false });
    expect(asked()).toEqual([true, undefined]);
  });

  it("removes a line when its quantity is set to zero", () => {
    addToCart(bar, line("Negroni"));
    changeLine(bar, 0, { quantity: 0 });
    expect(cartOf(bar).get().lines).toEqual([]);
  });

  it("caps a line's quantity at the API's limit", () => {
    addToCart(bar, line("Negroni", 80));
    addToCart(bar, line("Negroni", 80));
    expect(cartOf(bar).get().lines[0]?.quantity).toBe(100);
  });

  it("saves a separate cart for each bar in local storage", () => {
    addToCart(bar, line("Negroni"));
    expect(cartOf(`${bar}-other`).get().lines).toEqual([]);
    expect(localStorage.getItem(`bitebyte.cart.${bar}`)).toContain("Negroni");
  });

  it("starts empty if the stored cart is invalid", () => {
    localStorage.setItem(`bitebyte.cart.${bar}`, '{"lines":[{"productId":5}]}');
    expect(cartOf(bar).get().lines).toEqual([]);
  });
});

describe("a submission", () => {
  it("keeps its idempotency key until the outcome is known", () => {
    addToCart(bar, line("Negroni"));
    const first = beginSubmission(bar);
    expect(beginSubmission(bar)).toEqual(first);
    expect(first.key).toMatch(/^[0-9a-f]{32}$/);
    expect(localStorage.getItem(`bitebyte.cart.${bar}`)).toContain(first.key);
  });

  it("gets a new idempotency key after a refusal", () => {
    addToCart(bar, line("Negroni"));
    const first = beginSubmission(bar);
    endSubmission(bar, first, true);
    expect(cartOf(bar).get().lines).toHaveLength(1);
    expect(beginSubmission(bar).key).not.toBe(first.key);
  });

  it("empties the cart once the order is placed", () => {
    addToCart(bar, line("Negroni"));
    endSubmission(bar, beginSubmission(bar), false);
    expect(cartOf(bar).get()).toEqual({ lines: [], submission: null });
  });

  it("leaves drinks in the cart that were added while it was in flight", () => {
    addToCart(bar, line("Negroni"));
    addToCart(bar, line("Martini"));
    const sent = beginSubmission(bar);
    addToCart(bar, line("Negroni", 2));
    addToCart(bar, line("Negroni", 1, "no ice"));
    endSubmission(bar, sent, false);
    endSubmission(bar, sent, false); // Two pages waited for the same response.
    expect(cartOf(bar).get()).toEqual({ lines: [line("Negroni", 2), line("Negroni", 1, "no ice")], submission: null });
  });

  it("is never resent if an older release stored it without a timestamp", () => {
    localStorage.setItem(
      `bitebyte.cart.${bar}`,
      JSON.stringify({ lines: [line("Negroni")], submission: { key: "k", lines: [line("Negroni")] } }),
    );
    const { submission } = cartOf(bar).get();
    expect(submission).not.toBeNull();
    expect(submission && resendPolicy(submission, "", Date.now())).toBe("never");
  });
});

const MINUTE_MS = 60_000;

it.each([
  ["a minute", MINUTE_MS, "ada", "alone"],
  ["three minutes", 3 * MINUTE_MS, "ada", "by_tap"],
  ["23.5 hours", 23.5 * 60 * MINUTE_MS, "ada", "never"],
  ["a minute, signed out", MINUTE_MS, undefined, "by_tap"],
  ["a minute, as somebody else", MINUTE_MS, "bob", "never"],
  ["a clock that was set back by an hour", -60 * MINUTE_MS, "ada", "by_tap"],
] as const)("chooses how to resend an unconfirmed order after %s (case %#)", (_, ageMs, askerId, way) => {
  expect(resendPolicy({ key: "k", lines: [], sentAtMs: 1e12, accountId: "ada" }, askerId, 1e12 + ageMs)).toBe(way);
});
