import { createMemoryHistory } from "@tanstack/react-router";
import { afterEach, expect, it } from "vitest";
import { linkWithVisit, resumeCarriedVisit } from "~/app/carried-visit";
import { addToCart, cartOf } from "~/features/orders/ordering/cart";
import { handOverDevice } from "~/lib/account-store";
import { forgetScan, lastDiet, lastScan, rememberDiet, rememberScan } from "~/lib/visit";

const SCAN = { barId: "b1", bar: "owl", tableId: "t1", code: "secret" };
const LINE = {
  productId: "p1",
  name: "Negroni",
  quantity: 2,
  note: "100% #1",
  choices: [{ group: "Size", options: ["Large"] }],
};

function forgetVisit(): void {
  handOverDevice();
  forgetScan();
}

/** Opens the link, and returns the URL that remains. */
function open(link: string): string {
  const history = createMemoryHistory({ initialEntries: [link] });
  resumeCarriedVisit(history);
  return history.location.href;
}

afterEach(forgetVisit);

it.each([
  ["/bars/owl/tables/t1", "/bars/owl"],
  ["/bars/owl/cart", "/bars/owl/cart"],
])("carries the table, the cart and the dietary filters from %s to another origin", (pathname, reopened) => {
  rememberScan(SCAN);
  addToCart("b1", LINE);
  rememberDiet({ without: ["milk"], isAlcoholFree: true });
  const link = linkWithVisit({ pathname, search: "", hash: "#secret" });
  forgetVisit();
  expect([open(link), open(link)]).toEqual([reopened, reopened]);
  expect(lastScan.get()).toMatchObject(SCAN);
  expect(cartOf("b1").get().lines).toEqual([LINE]);
  expect(lastDiet.get()).toEqual({ without: ["milk"], isAlcoholFree: true });
});

it("keeps the link of any other page", () => {
  expect(linkWithVisit({ pathname: "/invitation", search: "?a=1", hash: "#token" })).toBe("/invitation?a=1#token");
});

it.each([
  "%",
  "null",
  JSON.stringify({ scan: { code: 1 }, diet: { without: [] }, carts: { b1: [{ ...LINE, quantity: -1 }] } }),
  JSON.stringify({ scan: null, diet: { without: ["x"] }, carts: { b1: [{ ...LINE, choices: [{ group: "Size" }] }] } }),
])("takes nothing from a damaged link, and removes no filter: %s", (text) => {
  rememberDiet({ without: ["milk"], isAlcoholFree: true });
  expect(open(`/bars/owl#visit=${text}`)).toBe("/bars/owl");
  expect([lastScan.get(), cartOf("b1").get().lines]).toEqual([null, []]);
  expect(lastDiet.get()).toEqual({ without: ["milk"], isAlcoholFree: true });
});
