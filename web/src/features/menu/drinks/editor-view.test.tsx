import { fireEvent, screen, waitFor } from "@testing-library/react";
import { act } from "react";
import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { createRoot, type Root } from "react-dom/client";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import type { Product } from "./api";
import { DrinkEditor } from "./editor-view";

const VODKA = { id: "Vodka", name: "Vodka", group: "spirits", bottles: [] };
const GIN = "0199c82c-c000-7000-8000-000000000003";
const NEGRONI = {
  id: "0199c82c-c000-7000-8000-000000000001",
  version: 1,
  name: "Negroni",
  section: "Bitter",
  description: "",
  price_minor: 900,
  currency: "EUR",
  status: "active",
  recipe_version: 1,
  image: null,
  tags: [],
  recipe: [
    {
      ingredient_id: GIN,
      amount: "30",
      unit: "ml",
      base: 30_000,
      base_unit: "ul",
      optional: false,
      garnish: false,
      substitutes: [],
    },
  ],
} as unknown as Product;
const PRODUCTS = {
  items: [NEGRONI, { ...NEGRONI, id: "mule", name: "Mule", section: "Mocktails" }],
  alcohol_free_sections: ["Mocktails"],
  moved: [
    { product_id: "mule", shown_under: "Other drinks", has_alcohol: true, with_alcohol: ["Gin"], unknown_strength: [] },
  ],
  next_cursor: null,
};
const READING = {
  currency: "EUR",
  price_minor: 900,
  cost_minor: 100,
  net_price_minor: 900,
  margin_minor: 800,
  errors: [],
  lines: [{ ingredient: "Gin", is_new: false, candidates: [], quantity: null, notes: [], cost_minor: 100 }],
};

/** The save requests that the fake server received, with their idempotency keys. */
let saves: { key: string | null; body: Record<string, unknown> }[] = [];
let answerSave: () => Response | Promise<Response>;
let stored = NEGRONI;
let page: Root;
const onSaved = vi.fn();

async function answer(request: Request): Promise<Response> {
  const path = new URL(request.url).pathname;
  if (path.endsWith("/recipe-readings")) return Response.json(READING);
  if (request.method !== "GET") {
    saves.push({
      key: request.headers.get("Idempotency-Key"),
      body: (await request.json()) as Record<string, unknown>,
    });
    return answerSave();
  }
  if (path.endsWith("/kinds")) return Response.json({ kinds: [VODKA] });
  if (path.endsWith("/ingredients")) return Response.json({ items: [{ id: GIN, name: "Gin" }], next_cursor: null });
  return Response.json(path.endsWith("/products") ? PRODUCTS : stored);
}

async function open(productId?: string) {
  const place = document.body.appendChild(document.createElement("div"));
  page = createRoot(place);
  void act(() =>
    page.render(
      <QueryClientProvider client={new QueryClient()}>
        <DrinkEditor bar="bar" productId={productId} onSaved={onSaved} />
      </QueryClientProvider>,
    ),
  );
  await waitFor(() => expect(place.querySelector("form")).not.toBeNull());
  const field = (name: string) => {
    const label = [...place.querySelectorAll("label")].find(({ textContent }) => textContent?.startsWith(name));
    return place.querySelector<HTMLInputElement>(`#${CSS.escape(label?.htmlFor ?? "none")}, [aria-label="${name}"]`);
  };
  return {
    place,
    field,
    type: (name: string, value: string) => {
      const input = field(name);
      if (input !== null) fireEvent.input(input, { target: { value } });
    },
    save: async () => {
      const before = saves.length;
      void act(
        () => void place.querySelector("form")?.dispatchEvent(new Event("submit", { bubbles: true, cancelable: true })),
      );
      await waitFor(() => expect(saves.length).toBeGreaterThan(before));
    },
  };
}

beforeEach(() => {
  saves = [];
  stored = NEGRONI;
  onSaved.mockClear();
  localStorage.clear();
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", answer);
});

afterEach(() => {
  page.unmount(); // A mounted form would keep sending requests during other test files.
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
  document.body.replaceChildren();
});

it("does not prefill an alcohol-free section", async () => {
  expect((await open()).field("Section")?.value).toBe("Bitter");
});

it("explains why guests see a drink in a different section", async () => {
  expect((await open("mule")).place.textContent).toContain(
    "Guests see Mule under “Other drinks”, not “Mocktails”. It can contain alcohol: Gin.",
  );
});

it("keeps the input after a lost response, and retries with the same idempotency key", async () => {
  answerSave = () => Promise.reject(new TypeError("gone"));
  const form = await open();
  void form.type("Name", "Sour");
  void form.type("Amount 1", "2 cl");
  await form.save();
  await waitFor(() => expect(form.place.textContent).toContain("Your changes are still here."));
  expect(form.field("Name")?.value).toBe("Sour");
  await form.save();
  void form.type("Name", "Sours");
  await form.save();
  const [first, second, third] = saves.map(({ key }) => key);
  expect(second).toBe(first);
  expect(third).toBe(first); // The first attempt may have added the drink, and a new key would add it again.
});

it("shows a validation error at its field, and uses a new idempotency key afterwards", async () => {
  answerSave = () =>
    Response.json(
      { code: "name_taken", detail: "Taken.", errors: [{ pointer: "/name", message: "is taken" }] },
      { status: 409 },
    );
  const form = await open();
  void form.type("Name", "Sour");
  await form.save();
  await waitFor(() => expect(form.field("Name")?.getAttribute("aria-invalid")).toBe("true"));
  await form.save();
  expect(saves[0]?.key).not.toBe(saves[1]?.key);
});

it("shows a refused line's error while the line has the focus, until it is edited", async () => {
  const errors = [{ pointer: "/recipe/0/amount", message: "must be a volume" }];
  answerSave = () => Response.json({ code: "validation_failed", detail: "Bad.", errors }, { status: 422 });
  const form = await open();
  void form.type("Amount 1", "1");
  void form.type("Ingredient 1", "Gin");
  act(() => form.field("Amount 1")?.focus());
  await form.save();
  await waitFor(() => expect(form.field("Amount 1")?.getAttribute("aria-invalid")).toBe("true"));
  const line = form.place.querySelector("[data-testid=recipe-line]");
  expect(line?.textContent).toContain("a volume");
  void form.type("Amount 1", "1 cl");
  act(() => form.field("Name")?.focus());
  expect(line?.textContent).not.toContain("a volume");
});

it("sends only the changed fields, and shows the other person's value after a conflict", async () => {
  answerSave = () => Response.json({ code: "stale_version", detail: "Stale." }, { status: 412 });
  stored = { ...NEGRONI, version: 2, price_minor: 1200 };
  const form = await open(NEGRONI.id);
  void form.type("Price", "10");
  await form.save();
  expect(saves[0]?.body).toEqual({ price: "10" });
  await waitFor(() => expect(form.place.textContent).toContain("Price: €12.00"));
  expect(form.field("Price")?.value).toBe("10");
  answerSave = () => Response.json({ ...stored, price_minor: 1000 });
  await form.save();
  await waitFor(() => expect(onSaved).toHaveBeenCalled());
});

it("stores the draft synchronously on each keystroke", async () => {
  const form = await open();
  const name = form.field("Name");
  if (name !== null) fireEvent.input(name, { target: { value: "Enzoni" } });
  expect(localStorage.getItem("bitebyte.drink.bar.new") ?? "").toContain("Enzoni");
});

it("asks before it saves a tenfold price, but not while the price is being typed", async () => {
  answerSave = () => Response.json(stored);
  const form = await open(NEGRONI.id);
  const element = form.place.querySelector("form") as HTMLFormElement;
  form.type("Price", "950");
  expect(form.place.textContent).not.toContain("Yes, 950 is correct");
  fireEvent.submit(element);
  expect(form.place.textContent).toContain("Yes, 950 is correct");
  fireEvent.click(screen.getByLabelText("Yes, 950 is correct"));
  await form.save();
  expect(saves.map(({ body }) => body)).toEqual([{ price: "950" }]);
});
