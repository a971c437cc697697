import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { cleanup, fireEvent, render, screen, waitFor } from "@testing-library/react";
import type { ReactNode } from "react";
import { afterEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import { withoutDismissed, type Item } from "./ranked-api";
import RankedList from "./ranked-list";

vi.mock("~/components/dialog", () => ({ Dialog: ({ children }: { children: ReactNode }) => children }));

afterEach(() => {
  cleanup();
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
});

const LABEL = { version: 1, abv_permille: 400, abv_is_estimate: true };
const BOURBON = { id: "Bourbon", name: "Bourbon", base_unit: "ul", usual_abv_permille: 450, usual_allergens: [] };

function bottle(name: string, rest: object): Item {
  const asked = { ingredient_id: name, name, kind: "Gin", kind_name: "Gin", base_unit: "ul", asks_label: true };
  const usual = { ...LABEL, typical_allergens: [], offers: [] };
  return { type: "bottle", on_sale_count: 0, hidden_count: 1, bottle: { ...asked, ...usual, ...rest } } as never;
}

function show(...items: Item[]) {
  return showList({ items });
}

function showList(props: { items: Item[]; isStep?: boolean; onClose?(): void }) {
  const sent: unknown[] = [];
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", async (request: Request) => {
    if (request.method === "POST") sent.push(await request.json());
    return Response.json({ items: [], next_cursor: null, kinds: [BOURBON] });
  });
  render(
    <QueryClientProvider client={new QueryClient()}>
      <RankedList bar="owl" dismiss={() => {}} onClose={() => {}} {...props} />
    </QueryClientProvider>,
  );
  return sent;
}

const tap = (name: string | RegExp) => fireEvent.click(screen.getByRole("button", { name }));

it("accepts all usual answers in one request, but no uncertain kind", async () => {
  const sent = show(...["A", "B"].map((name) => bottle(name, { is_usual: true })), bottle("C", { asks_kind: true }));
  tap("Accept all usual answers (2)");
  const items = ["A", "B"].map((id) => Object.assign({ ingredient_id: id, allergens: [] }, LABEL));
  await waitFor(() => expect(sent).toEqual([{ items }]));
});

it("confirms a name that the catalogue does not know only singly", async () => {
  const sent = show(bottle("A", { is_usual: false }));
  expect(screen.queryByRole("button", { name: /^Accept all/ })).toBeNull();
  fireEvent.click(screen.getAllByRole("button", { name: "Matches" })[0]!);
  await waitFor(() => expect(sent).toMatchObject([{ items: [{ ingredient_id: "A", allergens: [] }] }]));
});

it("asks for the ABV instead of a confirmation if the name leaves it open", () => {
  show(bottle("Navy", { asks_kind: true, abv_permille: null }));
  expect(screen.queryByRole("button", { name: "Matches" })).toBeNull();
  tap("Enter ABV");
  expect(screen.getByLabelText<HTMLInputElement>("ABV (%)").placeholder).toBe("");
});

it("adds a further allergen to those that the row showed", async () => {
  const sent = show(bottle("Cream", { typical_allergens: ["milk"] }));
  tap(/^Cream/);
  fireEvent.click(screen.getByText("It lists allergens"));
  fireEvent.click(await screen.findByLabelText(/^(tree )?nuts/i));
  tap("Save");
  await waitFor(() => expect(sent).toMatchObject([{ items: [{ allergens: ["milk", "nuts"] }] }]));
});

it("declares a garnish as an ingredient to buy", async () => {
  const sent = show(bottle("Olive", { ingredient_id: null, is_usual: true }), bottle("A", { is_usual: true }));
  tap("Accept all usual answers (2)");
  const garnish = { mode: "garnish", items: [{ name: "Olive", allergens: [] }] };
  await waitFor(() => expect(sent).toMatchObject([{ items: [{ ingredient_id: "A" }] }, garnish]));
});

it("stays open for the labels without a usual answer, until the host skips them", async () => {
  const items = [bottle("Gin", { is_usual: true }), bottle("Castries", { is_usual: false })];
  const onClose = vi.fn<() => void>();
  const sent = showList({ items, isStep: true, onClose });
  tap("Accept all usual answers (1)");
  await waitFor(() => expect(sent).toMatchObject([{ items: [{ ingredient_id: "Gin" }] }]));
  await screen.findByRole("button", { name: /^Accept all/, busy: false });
  expect(onClose).not.toHaveBeenCalled();
  tap("Skip for now");
  expect(onClose).toHaveBeenCalled();
});

it("keeps an estimate when its allergens are confirmed, until the host enters a figure, even the same", async () => {
  const sent = show(bottle("Gin", {}), bottle("Rum", {}));
  tap(/^Gin/);
  fireEvent.change(screen.getByLabelText("ABV (%)"), { target: { value: "40" } });
  tap("Save");
  tap("Matches");
  await waitFor(() =>
    expect(sent).toMatchObject([
      { items: [{ ingredient_id: "Gin", abv_permille: 400, abv_is_estimate: false, allergens: null }] },
      { items: [{ ingredient_id: "Rum", abv_permille: 400, abv_is_estimate: true, allergens: [] }] },
    ]),
  );
});

it("saves a kind and a strength together, and no allergens that were not ticked", async () => {
  const sent = show(bottle("Navy", { asks_kind: true }));
  tap(/^Navy/);
  fireEvent.change(screen.getByLabelText("ABV (%)"), { target: { value: "57" } });
  tap("Save");
  const answer = { kind: "Gin", abv_permille: 570, abv_is_estimate: false, allergens: null };
  await waitFor(() => expect(sent).toMatchObject([{ items: [answer] }]));
});

it("estimates the strength from the kind that the host has chosen", async () => {
  const sent = show(bottle("Old Oak", { asks_kind: true, kind: null, abv_permille: null, abv_is_estimate: false }));
  tap("Counts as…");
  fireEvent.change(await screen.findByLabelText("Counts as…"), { target: { value: "bour" } });
  fireEvent.click(await screen.findByText("Bourbon"));
  tap("Save");
  const answer = { kind: "Bourbon", abv_permille: 450, abv_is_estimate: true, allergens: null };
  await waitFor(() => expect(sent).toMatchObject([{ items: [answer] }]));
});

it("drops a row whose only offer was declined", () => {
  const items = [false, true].map((asks_label) => bottle("A", { asks_label, offers: [{ ingredient_id: "name" }] }));
  expect(withoutDismissed(items, [])).toHaveLength(2);
  expect(withoutDismissed(items, ["name,A,"])).toMatchObject([{ bottle: { asks_label: true, offers: [] } }]);
});
