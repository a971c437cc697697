import { fireEvent, waitFor } from "@testing-library/react";
import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { act } from "react";
import { createRoot, type Root } from "react-dom/client";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import type { ProductPatch } from "~/client/types.gen";
import type { Product } from "./api";
import { DrinkEditor } from "./editor-view";

const OPENED: Product = {
  id: "0199c82c-c000-7000-8000-000000000001",
  bar_id: "0199c82c-c000-7000-8000-000000000002",
  version: 1,
  name: "Sour",
  section: "Sours",
  description: "",
  price_minor: 900,
  currency: "EUR",
  status: "active",
  needs_price: false,
  eighty_sixed: false,
  servings_left: null,
  image: null,
  recipe: [],
  recipe_version: 1,
  hours: [],
  translations: [],
  glass: "coupe",
  method: "shake",
  garnish: "",
  abv_permille: 125,
  tags: ["sour"],
  allergens: ["eggs"],
  created_at: "2026-01-01T00:00:00.000Z",
};

let stored = OPENED;
const onSaved = vi.fn();

/** Applies a change to the fake server's drink, as any client's request would. */
function save(change: ProductPatch): void {
  stored = { ...stored, ...(change as Partial<Product>), version: stored.version + 1 };
}

async function answer(request: Request): Promise<Response> {
  const path = new URL(request.url).pathname;
  if (path.endsWith("/recipe-readings")) return Response.json({ currency: "EUR", errors: [], lines: [] });
  if (path.includes("/bars/"))
    return Response.json({ items: path.endsWith("/products") ? [stored] : [], kinds: [], next_cursor: null });
  if (request.method === "PATCH") {
    if (request.headers.get("If-Match") !== `"${stored.version}"`)
      return Response.json({ code: "stale_version", detail: "Stale." }, { status: 412 });
    save((await request.json()) as ProductPatch);
  }
  return Response.json(stored);
}

let root: Root | undefined;

async function open(isNew = false) {
  const place = document.body;
  root = createRoot(place.appendChild(document.createElement("div")));
  const queryClient = new QueryClient();
  void act(() =>
    root?.render(
      <QueryClientProvider client={queryClient}>
        <DrinkEditor bar="bar" productId={isNew ? undefined : stored.id} onSaved={onSaved} />
      </QueryClientProvider>,
    ),
  );
  await waitFor(() => expect(place.querySelector("form")).not.toBeNull());
  const field = (label: string) => {
    const labels = [...place.querySelectorAll("label")];
    const found = labels.find(({ textContent }) => textContent.trim() === label);
    return (
      found?.querySelector("input") ?? place.querySelector<HTMLInputElement>(`#${CSS.escape(found?.htmlFor ?? "")}`)
    );
  };
  return {
    place,
    refresh: () => queryClient.invalidateQueries(),
    type: (label: string, value: string) => {
      const input = field(label);
      if (input !== null) fireEvent.input(input, { target: { value } });
    },
    tick: (label: string) => act(() => field(label)?.click()),
    submit: () =>
      act(
        () => void place.querySelector("form")?.dispatchEvent(new Event("submit", { bubbles: true, cancelable: true })),
      ),
  };
}

beforeEach(() => {
  stored = OPENED;
  onSaved.mockClear();
  localStorage.clear();
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", answer);
});

afterEach(() => {
  act(() => root?.unmount());
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
  document.body.replaceChildren();
});

it.each(["before the list shows it", "after the list shows it"])(
  "keeps an allergen that a colleague added concurrently, %s",
  async (when) => {
    const form = await open();
    save({ allergens: ["eggs", "nuts"] });
    if (when.startsWith("after")) await form.refresh();
    void form.type("ABV (%)", "20");
    void form.submit();
    await waitFor(() => expect(onSaved).toHaveBeenCalled());
    expect(stored).toMatchObject({ abv_permille: 200, allergens: ["eggs", "nuts"] });
  },
);

it("reports a conflicting edit, keeps the typed values, and saves them on a second submit", async () => {
  const form = await open();
  save({ allergens: ["eggs", "nuts"] });
  await form.refresh();
  void form.tick("milk");
  void form.submit();
  await waitFor(() => expect(form.place.textContent).toContain("Allergens: eggs, nuts"));
  expect(form.place.textContent).toContain("Someone else has just changed this.");
  expect(stored.allergens).toEqual(["eggs", "nuts"]);
  void form.tick("nuts");
  void form.submit();
  await waitFor(() => expect(onSaved).toHaveBeenCalled());
  expect(stored.allergens).toEqual(["eggs", "milk", "nuts"]);
});

it("declares no allergens for a new drink unless some are ticked", async () => {
  const sent: object[] = [];
  vi.stubGlobal("fetch", async (request: Request) => {
    if (request.method !== "POST" || !request.url.endsWith("/products")) return answer(request);
    sent.push((await request.json()) as object);
    return Response.json(stored);
  });
  const form = await open(true);
  void form.type("ABV (%)", "0");
  void form.submit();
  await waitFor(() => expect(onSaved).toHaveBeenCalled());
  expect(sent[0]).toMatchObject({ abv_permille: 0 });
  expect(sent[0]).not.toHaveProperty("allergens");
});

it.each([true, false])("completes a partial list of allergens only if confirmed: %s", async (isConfirmed) => {
  stored = { ...OPENED, allergens_partial: true };
  const sent: unknown[] = [];
  vi.stubGlobal("fetch", async (request: Request) => {
    if (request.method === "PATCH") sent.push(await request.clone().json());
    return answer(request);
  });
  const form = await open();
  void form.type("ABV (%)", "0");
  if (isConfirmed) void form.tick("It has no other allergens");
  void form.submit();
  await waitFor(() => expect(onSaved).toHaveBeenCalled());
  expect(sent).toEqual([isConfirmed ? { abv_permille: 0, allergens: ["eggs"] } : { abv_permille: 0 }]);
});
