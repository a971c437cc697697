import { fireEvent, screen, waitFor } from "@testing-library/react";
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { client } from "~/client/client.gen";
import { toasts } from "~/components/toast-region";
import { accountStore, type Account } from "~/lib/account-store";
import { chooseLanguage, loadCatalogue } from "~/lib/language";
import { writeStored } from "~/lib/storage";
import { lastScan } from "~/lib/visit";
import { addToCart, cartOf } from "./cart";
import { visitCart, visitedMenu } from "./cart-visit";
import { waitingBar } from "./waiting-bar";

const NOOR: Account = { id: "noor", email: "", display_name: "Noor", role: "guest" };
const ADA: Account = { id: "ada", email: "ada@example.org", display_name: "Ada", role: "customer" };
const QUOTED = { allergens: ["eggs"], allergens_incomplete: false, substitutions: [], servings_left: null };

let bar = "";
/** The last path segment of each write request. */
let writes: string[] = [];
/** The table that the server has the account at. */
let seatedAt: string | null = null;
let page: ReturnType<typeof visitCart> | undefined;

async function respond(request: Request): Promise<Response> {
  const what = request.url.split("/").at(-1) ?? "";
  if (what === "quotes") return Response.json({ lines: [QUOTED], shortages: [], ordering_state: "open" });
  if (what === "terrace") return Response.json({ name: "Terrace" });
  if (what === "window") return Response.json({ name: "Window" });
  const account = accountStore.get();
  const seat = seatedAt && { bar_id: bar, table_id: seatedAt };
  if (request.method === "GET")
    return Response.json({ ...account, seat, bars: account?.role === "merchant" ? [{ id: bar }] : [] });
  writes.push(what);
  if (request.method === "DELETE") seatedAt = null;
  if (what === "seat") return Response.json({ id: account?.id });
  const body = (await request.json()) as { code?: string; allergens?: string[] };
  if (what === "me") return Response.json({ ...NOOR, ...body });
  if (what === "orders") return Response.json({ id: "order-7" }, { status: 201 });
  return body.code === "K7PX2M"
    ? Response.json({ account: NOOR }, { status: 201 })
    : Response.json({ code: "table_code_invalid", detail: "Wrong code." }, { status: 403 });
}

function open(account: Account | null, code = "K7PX2M") {
  accountStore.set(account);
  lastScan.set({ barId: bar, bar: "bar", tableId: "window", code });
  return (page = visitCart(bar));
}

const type = async (label: string, value: string) =>
  fireEvent.change(await screen.findByLabelText(label), { target: { value } });
const expectPlaced = () => waitFor(() => expect(page?.address()).toBe("/orders/order-7"));

beforeEach(() => {
  bar = `bar-${Math.random()}`;
  writes = [];
  seatedAt = null;
  addToCart(bar, { productId: "sour", name: "Pisco Sour", quantity: 1, note: "" });
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", respond);
});

afterEach(() => {
  page?.close();
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
  accountStore.set(null);
  lastScan.set(null);
  waitingBar.set(null);
  toasts.queue.clear();
  localStorage.clear();
  document.body.replaceChildren();
});

it("asks for the current code if the link's has expired, and keeps the order", async () => {
  const cart = open(null, "OLD");
  await type("Your name", "Noor");
  await cart.tap("Place order");
  await type("Table code", "K7PX2M");
  await cart.tap("Place order");
  await expectPlaced();
  expect(writes).toEqual(["guests", "guests", "orders"]);
});

it.each([
  ["a guest at the same table", NOOR, "window"],
  ["a guest who scanned another table", NOOR, "terrace"],
  ["the host", { ...ADA, role: "merchant" } as const, null],
])("keeps the session of %s", async (_, account, tableId) => {
  if (tableId !== null) writeStored("seat", { accountId: account.id, barId: bar, tableId });
  await open(account).tap("Place order");
  await expectPlaced();
  expect([writes, accountStore.get()?.id]).toEqual([["orders"], account.id]);
});

it("tells a guest who scanned another table where their drinks go, unless they start again", async () => {
  writeStored("seat", { accountId: NOOR.id, barId: bar, tableId: "terrace" });
  seatedAt = "terrace";
  open(NOOR);
  await screen.findByText(/still for Terrace/);
  fireEvent.click(screen.getByLabelText(/Start again/));
  await waitFor(() => expect(screen.queryByText(/still for/)).toBeNull());
});

it("seats a customer as themselves, also at the table of their last visit", async () => {
  writeStored("seat", { accountId: ADA.id, barId: bar, tableId: "window" });
  const cart = open(ADA);
  await cart.has("Ordering for Window");
  await cart.tap("Place order");
  await expectPlaced();
  expect([writes, accountStore.get()?.id]).toEqual([["seat", "orders"], ADA.id]);
});

it.each([NOOR, ADA])("names the table that staff moved $display_name to, and stays there", async (account) => {
  writeStored("seat", { accountId: account.id, barId: bar, tableId: "window" });
  seatedAt = "terrace";
  const cart = open(account);
  await cart.has("Ordering for Terrace");
  await cart.tap("Place order");
  await expectPlaced();
  expect(writes).toEqual(["orders"]);
});

it("lets a customer leave their table", async () => {
  seatedAt = "terrace";
  await open(ADA).tap("Leave table");
  await waitFor(() => expect(screen.queryByTestId("cart-table")).toBeNull());
  expect([seatedAt, lastScan.get()]).toEqual([null, null]);
});

it("joins the table for a guest who comes from another bar", async () => {
  writeStored("seat", { accountId: NOOR.id, barId: "elsewhere", tableId: "terrace" });
  await open(NOOR).tap("Place order");
  await expectPlaced();
  expect(writes).toEqual(["guests", "orders"]);
});

it("orders a drink with a saved allergen only after a confirmation, and carries the allergy to the table", async () => {
  const cart = open({ ...NOOR, allergens: ["eggs"] });
  await cart.has("Contains eggs");
  fireEvent.click(screen.getByLabelText(/Start again/));
  await cart.tap("Place order");
  expect((await screen.findByRole("dialog")).textContent).toContain("Pisco Sour · Contains eggs");
  expect(writes).toEqual([]);
  await cart.tap("Order anyway");
  await expectPlaced();
  expect([writes, accountStore.get()?.allergens]).toEqual([["guests", "me", "orders"], ["eggs"]]);
});

it.each([
  [0, "Bestellen"],
  [900, "Zahlungspflichtig bestellen"],
])("labels the German button of an order that costs %i cents %j", async (price, label) => {
  await chooseLanguage("de");
  await loadCatalogue("order");
  onTestFinished(() => {
    visitedMenu.set(new Map());
    return chooseLanguage("en");
  });
  const drink = {
    ...QUOTED,
    id: "sour",
    name: "Pisco Sour",
    section: "",
    currency: "EUR",
    available: true,
    ingredients: [],
  };
  visitedMenu.set(new Map([["sour", { ...drink, price_minor: price }]]));
  await open(ADA).tap(label);
  await expectPlaced();
});

/** Places the order and leaves the cart before the server responds. Returns a function that lets it respond. */
async function placeAndLeave(cart: ReturnType<typeof visitCart>, server = respond) {
  let release: (() => void) | undefined;
  const held = new Promise<void>((resolve) => {
    release = resolve;
  });
  vi.stubGlobal("fetch", (request: Request) => held.then(() => server(request)));
  await cart.tap("Place order");
  await cart.has("Placing your order…");
  cart.go("/bars/bar");
  await waitFor(() => expect(cart.place.textContent).toBe(""));
  return () => release?.();
}

it("queues only the confirmed drinks of a guest who leaves the cart while joining", async () => {
  const cart = open(null);
  await type("Your name", "Noor");
  const release = await placeAndLeave(cart);
  addToCart(bar, { productId: "flip", name: "Flip", quantity: 1, note: "" });
  release();
  await waitFor(() => expect(waitingBar.get()?.barId).toBe(bar));
  expect(cartOf(bar).get().submission).toMatchObject({
    isWaiting: true,
    accountId: NOOR.id,
    lines: [{ productId: "sour" }],
  });
});

it("does not offer to order again to a guest who returns while joining", async () => {
  const cart = open(null);
  await type("Your name", "Noor");
  await placeAndLeave(cart);
  cart.go("/bars/bar/cart");
  await cart.has("Placing your order…");
  expect(screen.queryByText("Place order")).toBeNull();
});

it.each([
  ["joining", null],
  ["the order", NOOR],
])("tells a guest who has left the cart that %s was refused", async (_, account) => {
  const cart = open(account);
  if (account === null) await type("Your name", "Noor");
  const release = await placeAndLeave(cart, async () =>
    Response.json({ code: "forbidden", detail: "No." }, { status: 403 }),
  );
  release();
  await waitFor(() => expect(toasts.queue.visibleToasts[0]?.content.text).toContain("hasn’t been confirmed"));
});
