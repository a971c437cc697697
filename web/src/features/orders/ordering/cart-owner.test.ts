import { afterEach, beforeEach, expect, it } from "vitest";
import { endSession, handOverDevice, rememberAccount, type Account } from "~/lib/account-store";
import { storedNames, writeStored } from "~/lib/storage";
import { addToCart, cartOf } from "./cart";
import { beginSubmission, endSubmission } from "./submission";
import { waitingBar } from "./waiting-bar";

let bar = "";
const line = (name: string) => ({ productId: name, name, quantity: 1, note: "" });
const add = (name: string) => addToCart(bar, line(name));
const cart = () => cartOf(bar).get();
const EMPTY = { lines: [], submission: null };

const signIn = (id: string, role: Account["role"] = "customer") =>
  rememberAccount({ id, email: "", display_name: id, role });

function signOut() {
  handOverDevice();
  endSession();
}

beforeEach(() => {
  bar = `bar-${Math.random()}`;
  endSession();
});

afterEach(endSession);

it.each(["customer", "guest"] as const)("deletes the cart of a %s who signs out", (role) => {
  signIn("ada", role);
  add("Negroni");
  signOut();
  signIn("bob");
  expect([cart(), storedNames(`cart.${bar}`)]).toEqual([EMPTY, []]);
});

it("keeps a visitor's cart through joining a table, the visit's end and signing in", () => {
  add("Negroni");
  signIn("noor", "guest");
  endSession();
  signIn("ada");
  expect(cart().lines).toEqual([line("Negroni")]);
});

it("shows the cart of an expired session only to its account, and counts a drink that was added again once", () => {
  signIn("ada");
  add("Negroni");
  add("Flip");
  endSession();
  expect(cart()).toEqual(EMPTY);
  signIn("bob");
  expect(cart()).toEqual(EMPTY);
  endSession();
  add("Negroni");
  signIn("ada");
  expect(cart().lines).toEqual([line("Negroni"), line("Flip")]);
});

it("keeps an unconfirmed order for its account across a sign-out, until the response arrives", () => {
  signIn("ada");
  add("Negroni");
  const sent = beginSubmission(bar);
  signOut();
  signIn("ada");
  expect(cart().submission).toEqual(sent);
  signIn("bob");
  expect(cart()).toEqual(EMPTY);
  endSubmission(bar, sent, false);
  signIn("ada");
  expect(cart()).toEqual(EMPTY);
});

it("still points to an order that was queued offline after a sign-out", () => {
  signIn("ada");
  add("Negroni");
  beginSubmission(bar, { isWaiting: true });
  waitingBar.set({ barId: bar, bar });
  signOut();
  expect(waitingBar.get()?.barId).toBe(bar);
});

it("takes over the cart and unconfirmed order that an older release stored", () => {
  const lines = [line("Negroni")];
  const stored = { lines, submission: { key: "k", lines, sentAtMs: 1, accountId: "ada" } };
  writeStored(`cart.${bar}`, stored);
  signIn("ada");
  expect(cart()).toEqual(stored);
});
