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
/** The idempotency keys of the orders that the fake server received. */
let keys: string[] = [];
/** The price that the fake server currently quotes for the cart. */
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
    if (request.url.endsWith("/me")) return Response.json({ ...accountStore.get(), bars: [], seat: null });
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

/** Places an order while offline, and then closes the page. */
async function orderOffline(): Promise<string> {
  onlineManager.setOnline(false);
  page = visitCart(bar);
  await page.tap("Place order");
  await page.has("Your order is waiting for a connection.");
  page.close();
  return cartOf(bar).get().submission?.key ?? "";
}

const comeBack = () => act(() => onlineManager.setOnline(true));

it("queues an order created offline, and sends it when the connection returns", async () => {
  const key = await orderOffline();
  page = visitCart(bar);
  await page.has("Your order is waiting for a connection.");
  expect(keys).toEqual([]);
  void comeBack();
  await waitFor(() => expect(page?.address()).toBe("/orders/order-7"));
  expect(keys).toEqual([key]);
  expect(cartOf(bar).get()).toEqual({ lines: [], submission: null });
});

it("asks before sending a queued order whose price has changed", async () => {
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

it("does not send a queued order that another tab has cancelled", async () => {
  await orderOffline();
  page = visitCart(bar);
  localStorage.setItem(
    `bitebyte.cart.${bar}@${ADA.id}`,
    JSON.stringify({ lines: [line("Martini")], submission: null }),
  );
  void comeBack();
  await page.has("Place order");
  expect(cartOf(bar).get().lines).toEqual([line("Martini")]);
  expect(keys).toEqual([]);
});

it("cancelling a queued order keeps its drinks in the cart and sends nothing", async () => {
  await orderOffline();
  page = visitCart(bar);
  await page.tap("Edit order");
  void comeBack();
  await page.has("Place order");
  expect(cartOf(bar).get()).toEqual({ lines: [line("Negroni")], submission: null });
  expect(keys).toEqual([]);
});
