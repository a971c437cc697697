import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { createMemoryHistory, createRootRoute, createRouter, RouterContextProvider } from "@tanstack/react-router";
import { cleanup, fireEvent, render, screen, waitFor } from "@testing-library/react";
import type { ReactNode } from "react";
import { afterEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import type { QuotedFoodAnswer as Food } from "~/client/types.gen";
import { LabelStep } from "./labels";
import { Mentions } from "./mentions";
import { countQuestions, findQuestions, type Sources } from "./questions";
import { UncountedStock } from "./uncounted-stock";

vi.mock("~/components/dialog", () => ({ Dialog: ({ children }: { children: ReactNode }) => children }));

afterEach(() => {
  cleanup();
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
});

/** Renders `content`, and returns the bodies of its writes by ingredient id. */
function show(content: ReactNode) {
  const written: Record<string, unknown> = {};
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", async (request: Request) => {
    const id = /(?:ingredients|products)\/(\w+)/.exec(request.url)?.[1];
    if (id !== undefined) written[id] = await request.json();
    return Response.json({ version: 2, items: [], next_cursor: null });
  });
  const router = createRouter({ routeTree: createRootRoute(), history: createMemoryHistory() });
  render(
    <QueryClientProvider client={new QueryClient()}>
      <RouterContextProvider router={router as never}>{content}</RouterContextProvider>
    </QueryClientProvider>,
  );
  return written;
}

const tap = (name: string | RegExp) => fireEvent.click(screen.getByRole("button", { name }));

const label = (name: string, usual: string[] | null, abv = 0) => ({
  ingredient_id: name,
  name,
  version: 1,
  abv_permille: abv,
  typical_allergens: usual,
  has_label: true,
});
const CELERY = { ...label("Celery", ["celery"]), has_label: false };

const level = (name: string, rest: object = {}) => ({
  ingredient_id: name,
  name,
  kind: null,
  library_kind: null,
  shelf_kind: null,
  state: "ok",
  available: { base: 0, base_unit: "ul" },
  ...rest,
});

function ask({ shelf, ...rest }: Partial<Record<keyof Sources, object>>) {
  const empty = { levels: [], ingredients: [], links: [], dismissed: [] };
  return findQuestions({ ...empty, ...rest, shelf: { classics: [], questions: [], unchecked: [], ...shelf } } as never);
}

it("asks for the kind and ABV of unknown liquids only", () => {
  const { strengths } = ask({
    shelf: { unchecked: [{ ...label("Egg yolk", ["eggs"]), has_label: false }] },
    ingredients: [{ id: "Declared", abv_permille: 380 }],
    levels: [
      level("Zirbel"),
      level("Egg yolk"),
      level("Declared"),
      level("Gin", { library_kind: "Gin" }),
      level("Almonds", { available: { base: 0, base_unit: "mg" } }),
      level("Empty", { state: "out" }),
    ],
  });
  expect(strengths.map(({ name }) => name)).toEqual(["Zirbel"]);
});

it("counts the rows of the list, without what the owner has left as it is", () => {
  const sources = {
    shelf: { unchecked: [label("Gin", []), CELERY, { ...CELERY, ingredient_id: "Lime" }] },
    levels: [
      level("Campari", { library_kind: "Campari", shelf_kind: "Campari" }),
      level("Mezcal", { assumed: true }),
      level("To buy", { assumed: true, state: "out" }),
    ],
    links: [{ type: "duplicate", ingredient_id: "a", use_id: "b" }],
  };
  expect(countQuestions(ask(sources))).toBe(5);
  expect(countQuestions(ask({ ...sources, dismissed: ["Campari", "a,b,"] }))).toBe(3);
});

it("marks all uncounted ingredients as available with one tap, unless some have stock", async () => {
  const [gin, lime] = ["gin", "lime"].map((id) => ({
    id,
    name: id,
    tracking: "exact",
    stock: { on_hand: { base: 0 } },
  }));
  expect(ask({ ingredients: [gin, { ...lime, stock: { on_hand: { base: 1 } } }] }).uncounted).toEqual([]);
  const written = show(<UncountedStock bar="owl" {...ask({ ingredients: [gin, lime] })} dismiss={() => {}} />);
  tap("Yes, all in stock");
  await waitFor(() => expect(written).toEqual({ gin: { tracking: "ample" }, lime: { tracking: "ample" } }));
});

function showStep() {
  const labels = [CELERY, label("Gin", [], 420), label("Clamato", null)];
  const onContinue = vi.fn<() => void>();
  return { onContinue, written: show(<LabelStep bar="owl" {...{ labels, onContinue }} onClose={() => {}} />) };
}

it("declares produce, but never a label that was skipped", async () => {
  const { written, onContinue } = showStep();
  tap("Skip for now");
  await waitFor(() => expect(onContinue).toHaveBeenCalled());
  expect(written).toEqual({ Celery: { abv_permille: 0, allergens: ["celery"] } });
});

it("confirms all labels that have a usual value, and waits for the others", async () => {
  const { written, onContinue } = showStep();
  tap("All labels match");
  await waitFor(() => expect(Object.keys(written)).toEqual(["Celery", "Gin"]));
  await waitFor(() => expect(screen.getByRole("button", { name: "All labels match" }).ariaBusy).not.toBe("true"));
  expect(onContinue).not.toHaveBeenCalled();
});

it("saves a corrected strength without declaring allergens that were not confirmed", async () => {
  const { written } = showStep();
  tap(/^Gin 42%/);
  fireEvent.change(screen.getByLabelText("ABV (%)"), { target: { value: "37.5" } });
  tap("Save");
  await waitFor(() => expect(written).toEqual({ Gin: { abv_permille: 375, allergens: null } }));
});

it("asks once about a drink's foods, and keeps the earlier answers", async () => {
  const [earlier, gin] = ["rum", "gin"].map((name) => ({ name, quote: `Or use ${name}.` })) as [Food, Food];
  const mentions = [{ ...gin, has_alcohol: true, allergens: [] }];
  const fizz = { product_id: "fizz", name: "Fizz", version: 1, mentions, not_in_drink: [earlier] };
  expect(countQuestions(ask({ shelf: { unchecked_mentions: [fizz] } }))).toBe(1);
  const written = show(<Mentions bar="owl" questions={[fizz]} />);
  tap("Not in the drink");
  await waitFor(() => expect(written).toEqual({ fizz: { not_in_drink: [earlier, gin] } }));
});

const estimated = (name: string) => ({ ...label(name, [], 400), abv_is_estimate: true });

it("keeps an estimate when its allergens are confirmed, until the host enters a figure, even the same", async () => {
  const labels = ["Gin", "Rum"].map(estimated);
  const written = show(<LabelStep bar="owl" labels={labels} onContinue={() => {}} onClose={() => {}} />);
  tap(/^Gin about 40%/);
  fireEvent.change(screen.getByLabelText("ABV (%)"), { target: { value: "40" } });
  tap("Save");
  tap("Matches");
  await waitFor(() =>
    expect(written).toEqual({
      Gin: { abv_permille: 400, abv_is_estimate: false, allergens: null },
      Rum: { abv_permille: 400, abv_is_estimate: true, allergens: [] },
    }),
  );
});
