import { waitFor } from "@testing-library/react";
import { onlineManager } from "@tanstack/react-query";
import { act } from "react";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import { accountStore } from "~/lib/account-store";
import { addToCart, cartOf } from "./cart";
import { visitCart } from "./cart-visit";

const ADA = { id: "ada", email: "", display_name: "Ada", role: "customer" } as const;
const line = (name: string) => ({ productId: `id-${name}`, name, quantity: 1, note: "" });

let bar = "";
/** Of the orders that arrived at the bar. */
let keys: string[] = [];
/** What the cart costs now. */
let priceMinor = 0;
let page: ReturnType<typeof visitCart> | undefined;

beforeEach(() => {
  bar = `bar-${Math.random()}`;
  keys = [];
  priceMinor = 0;
  accountStore.set(ADA);
  addToCart(bar, line("Negroni"));
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", async (request: Request) => {
    if (request.url.endsWith("/orders")) {
      keys.push(request.headers.get("Idempotency-Key") ?? "");
      return Response.json({ id: "order-7" }, { status: 201 });
    }
    const quote = { lines: [], shortages: [], ordering_state: "open", currency: "EUR", total_minor: priceMinor };
    return Response.json(quote);
  });
});

afterEach(() => {
  page?.close();
  onlineManager.setOnline(true);
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
  accountStore.set(null);
  document.body.replaceChildren();
});

/** An order made without a network, and the page closed. */
async function orderOffline(): Promise<string> {
  onlineManager.setOnline(false);
  page = visitCart(bar);
  await page.tap("Place order");
  await page.has("Your order is waiting for a connection.");
  page.close();
  return cartOf(bar).get().submission?.key ?? "";
}

const comeBack = () => act(() => onlineManager.setOnline(true));

it("keeps an order that was made without a network, and sends it once there is one", async () => {
  const key = await orderOffline();
  page = visitCart(bar);
  await page.has("Your order is waiting for a connection.");
  expect(keys).toEqual([]);
  void comeBack();
  await waitFor(() => expect(page?.address()).toBe("/orders/order-7"));
  expect(keys).toEqual([key]);
  expect(cartOf(bar).get()).toEqual({ lines: [], submission: null });
});

it("asks before it sends an order that waited at another price", async () => {
  const key = await orderOffline();
  priceMinor = 1250;
  page = visitCart(bar);
  void comeBack();
  await page.has("The price has changed to €12.50.");
  expect(keys).toEqual([]);
  await page.tap("Order now for €12.50");
  await waitFor(() => expect(page?.address()).toBe("/orders/order-7"));
  expect(keys).toEqual([key]);
});

it("sends no order that another page has taken back meanwhile", async () => {
  await orderOffline();
  page = visitCart(bar);
  localStorage.setItem(`bitebyte.cart.${bar}`, JSON.stringify({ lines: [line("Martini")], submission: null }));
  void comeBack();
  await page.has("Place order");
  expect(cartOf(bar).get().lines).toEqual([line("Martini")]);
  expect(keys).toEqual([]);
});

it("lets go of an order that waits", async () => {
  await orderOffline();
  page = visitCart(bar);
  await page.tap("Edit order");
  void comeBack();
  await page.has("Place order");
  expect(cartOf(bar).get()).toEqual({ lines: [line("Negroni")], submission: null });
  expect(keys).toEqual([]);
});
