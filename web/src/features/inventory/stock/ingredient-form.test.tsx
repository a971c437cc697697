import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { cleanup, fireEvent, render, screen, waitFor } from "@testing-library/react";
import { afterEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import type { Ingredient } from "./api";
import { IngredientForm } from "./ingredient-form";

const GIN = {
  id: "1",
  version: 1,
  name: "Gin",
  unit: "ml",
  tracking: "exact",
  pack: null,
  allergens: null,
  conversions: [] as unknown,
  stock: { on_hand: { base_unit: "ul" } },
} as Ingredient;

function openForm(onDone = vi.fn()) {
  const queryClient = new QueryClient();
  const form = (ingredient: Ingredient) => (
    <QueryClientProvider client={queryClient}>
      <IngredientForm bar="bar" ingredient={ingredient} currency="EUR" isOwner onDone={onDone} />
    </QueryClientProvider>
  );
  const { rerender } = render(form(GIN));
  return { update: (ingredient: Ingredient) => rerender(form(ingredient)) };
}

afterEach(() => {
  cleanup();
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
});

const submit = async (notice: string) => {
  fireEvent.click(screen.getByText("Save"));
  await waitFor(() => expect(document.body.textContent).toContain(notice));
};

it.each([
  [429, "rate_limited", 1],
  [401, "not_authenticated", 1],
  [403, undefined, 1],
  [422, "unit_mismatch", 2],
])("after a lost response and a %i (%s), a delivery has used %i idempotency key(s)", async (status, code, count) => {
  const keys: (string | null)[] = [];
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", async (request: Request) => {
    if (request.url.endsWith("/stock-checks")) return Response.json({ doubts: [] });
    keys.push(request.headers.get("Idempotency-Key"));
    if (keys.length === 1) throw new TypeError("no network");
    return Response.json({ code, detail: `Attempt ${keys.length}` }, { status });
  });
  openForm();
  fireEvent.input(screen.getByLabelText("Quantity"), { target: { value: "700" } });
  await submit("Can’t connect");
  await submit("Attempt 2");
  await submit("Attempt 3");
  expect(new Set(keys).size).toBe(count);
});

it("asks before it saves an unusual amount", async () => {
  const saved = vi.fn();
  const doubt = { row: 1, name: "Gin", kind: "amount", quantity: { amount: "70", unit: "l" } };
  const doubts = [{ ...doubt, usual: { amount: "1.4", unit: "l" } }];
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", async (request: Request) => {
    if (!request.url.endsWith("/stock-checks")) saved();
    return Response.json({ doubts, currency: "EUR" });
  });
  openForm();
  fireEvent.input(screen.getByLabelText("Quantity"), { target: { value: "70000" } });
  await submit("Gin: is 70 l right? You usually have about 1.4 l.");
  expect(saved).not.toHaveBeenCalled();
  fireEvent.click(screen.getByText("Save anyway"));
  await waitFor(() => expect(saved).toHaveBeenCalledOnce());
});

it("asks for a recount if the stock changed after the count was entered", async () => {
  const saved = vi.fn();
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", async (request: Request) => {
    if (request.method === "POST" && !request.url.endsWith("/stock-checks")) saved();
    return Response.json({ doubts: [], items: [] });
  });
  const { update } = openForm();
  fireEvent.click(screen.getByLabelText("Counted"));
  fireEvent.input(screen.getByLabelText("Quantity on hand"), { target: { value: "450" } });
  update({ ...GIN, stock: { ...GIN.stock, on_hand: { ...GIN.stock.on_hand, base: 440_000 } } });
  await submit("Stock has changed since");
  expect(saved).not.toHaveBeenCalled();
  fireEvent.click(screen.getByText("Save"));
  await waitFor(() => expect(saved).toHaveBeenCalledOnce());
});

it("saves all edits with one button, and retries only the request that failed", async () => {
  const sent: unknown[] = [];
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", async (request: Request) => {
    if (request.url.endsWith("/stock-checks")) return Response.json({ doubts: [] });
    const body = await request.json();
    if (sent.push([request.method, body]) === 3) throw new TypeError("no network");
    return Response.json({ ...GIN, ...body });
  });
  const onDone = vi.fn();
  openForm(onDone);
  expect(screen.getAllByRole("button")).toHaveLength(1);
  const typed = { Quantity: "700", Name: "Dry gin", "Low-stock alert at (ml)": "200" };
  for (const [label, value] of Object.entries(typed))
    fireEvent.input(screen.getByLabelText(label), { target: { value } });
  fireEvent.click(screen.getByLabelText("No allergens"));
  await submit("Can’t connect");
  fireEvent.click(screen.getByText("Save"));
  await waitFor(() => expect(onDone).toHaveBeenCalledOnce());
  const movement = ["POST", { ingredient_id: "1", kind: "receive", amount: "700", unit: "ml", reason: "" }];
  expect(sent).toEqual([
    ["PATCH", { name: "Dry gin", low_stock_threshold: { amount: "200", unit: "ml" } }],
    ["PUT", { abv_permille: null, allergens: [] }],
    movement,
    movement,
  ]);
});

it.each([
  ["", "", "2", { amount: "2", unit: "l" }],
  ["700", "0.7", "2", { amount: "2", unit: "l" }],
  ["700", "0.7", null, { amount: "700", unit: "ml" }],
])(
  "after a change to litres, a pack size of “%s” shows as “%s”; typing %s saves %o",
  async (ml, shown, value, equals) => {
    const saved = vi.fn();
    client.setConfig({ baseUrl: "http://bar.test" });
    vi.stubGlobal("fetch", async (request: Request) => {
      if (request.method === "PATCH") saved(await request.json());
      return Response.json(GIN);
    });
    openForm();
    fireEvent.input(screen.getByLabelText("Purchase unit"), { target: { value: "bottle" } });
    fireEvent.input(screen.getByLabelText("Pack size (ml)"), { target: { value: ml } });
    fireEvent.change(screen.getByLabelText("Stock unit"), { target: { value: "l" } });
    const size = screen.getByLabelText<HTMLInputElement>("Pack size (l)");
    expect(size.value).toBe(shown);
    if (value !== null) fireEvent.input(size, { target: { value } });
    fireEvent.click(screen.getByText("Save"));
    await waitFor(() => expect(saved).toHaveBeenCalled());
    expect(saved.mock.calls[0]).toMatchObject([{ unit: "l", conversions: [{ equals }] }]);
  },
);
