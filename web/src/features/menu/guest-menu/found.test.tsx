import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { cleanup, fireEvent, render, renderHook, screen, waitFor } from "@testing-library/react";
import type { ReactNode } from "react";
import { afterEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import { allergyWarning } from "~/lib/allergens";
import { typedDiet, useDiet } from "~/lib/avoided";
import { menuTranslator } from "~/lib/translations";
import { lastDiet, NO_DIET, rememberDiet } from "~/lib/visit";
import type { Drink, Menu } from "./api";
import { ChoiceGroup } from "./choice-group";
import Filters from "./filters";
import Found from "./found";
import { WHOLE_MENU } from "./search";
import SizePrices from "./size-prices";
import { useChoosing } from "./use-choosing";

const drink = (name: string, more: Partial<Drink> = {}) =>
  ({
    id: name,
    name,
    description: "",
    glass: "",
    currency: "EUR",
    available: true,
    ingredients: [] as string[],
    tags: [] as string[],
    translations: [] as Drink["translations"],
    allergens: [] as string[],
    allergens_incomplete: false,
    ...more,
  }) as Drink;
const COLA = drink("Cola");
const MAI_TAI = drink("Mai Tai", { allergens: ["nuts"], description: "Skip almond if you must" });
const MENU = { bar: {}, sections: [{ products: [COLA, MAI_TAI] }], ingredient_translations: [] } as unknown as Menu;
const NUTS = { without: ["nuts"], alcohol_free: false, without_ingredients: [], unchecked: [], allergens: ["nuts"] };
const WORDS = menuTranslator(undefined);
const ignore = () => undefined;
const onOpen = vi.fn<(opened: Drink) => void>();

function show(view: ReactNode, answer: object) {
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", async () => Response.json(answer));
  return render(<QueryClientProvider client={new QueryClient()}>{view}</QueryClientProvider>).container;
}

const row = (one: Drink, _: boolean, marked: readonly string[] = []) => (
  <p key={one.id}>{`${one.name}: ${allergyWarning(one, marked)}`}</p>
);

function searchFor(words: string, answer: object, onChange = vi.fn<() => void>(), isFinished = false) {
  const props = { bar: "owl", menu: MENU, search: { ...WHOLE_MENU, words } };
  const view = (
    <>
      <Filters {...props} onChange={onChange} />
      <Found
        {...props}
        isFinished={isFinished}
        tonight={MENU.sections}
        row={row}
        translator={WORDS}
        onOpen={onOpen}
        onCount={ignore}
        onFilters={ignore}
        onShowAll={ignore}
      />
    </>
  );
  return show(view, { facets: {}, undeclared_count: 0, ...answer });
}

afterEach(() => {
  cleanup();
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
  typedDiet.set(NO_DIET);
  rememberDiet(NO_DIET);
});

it("shows what the words avoid as filters, and drops the literal matches", async () => {
  const onChange = vi.fn<() => void>();
  const page = searchFor("skip almond", { items: [COLA], understood: NUTS }, onChange);
  const chip = await screen.findByRole("button", { name: "No nuts", pressed: true });
  await waitFor(() => expect(typedDiet.get().without).toEqual(["nuts"]));
  expect(page.textContent).toContain("Cola");
  expect(page.textContent).not.toContain("Mai Tai");
  expect(screen.getByRole("button", { name: "No peanuts", pressed: false })).toBeDefined();
  fireEvent.click(chip);
  expect(onChange).toHaveBeenCalledWith(WHOLE_MENU);
});

it("lists only the server's results, in its order, once they arrive", async () => {
  const page = searchFor("cola", { items: [MAI_TAI, COLA], total: 2, understood: { ...NUTS, without: [] } });
  await waitFor(() => expect(page.textContent).toMatch(/Mai Tai:.*Cola:/));
});

it.each([
  [1, false],
  [201, true],
])("adds its own matches only to results that were cut off: %i", async (total, isAdded) => {
  const page = searchFor("cola", { items: [MAI_TAI], total, understood: { ...NUTS, without: [] } });
  await screen.findByText(/^Mai Tai:/);
  expect(page.textContent.includes("Cola:")).toBe(isAdded);
});

it("turns on the same diet for a typed alcohol-free search as for the filter", async () => {
  const { result } = renderHook(useDiet);
  searchFor("I'm driving", { items: [COLA], understood: { ...NUTS, without: [], alcohol_free: true } });
  await waitFor(() => expect(result.current).toEqual({ without: [], isAlcoholFree: true }));
});

it.each([true, false])("keeps a typed allergy as a filter only once the typing is finished: %s", async (isFinished) => {
  searchFor("no nut", { items: [COLA], understood: NUTS }, undefined, isFinished);
  await waitFor(() => expect(typedDiet.get().without).toEqual(["nuts"]));
  expect(lastDiet.get().without).toEqual(isFinished ? ["nuts"] : []);
});

it.each([
  [NUTS, "Contains nuts"],
  [{ ...NUTS, without: ["eggs"], alcohol_free: true }, "May contain alcohol"],
])("says why a named drink is hidden, and opens it without listing it: %j", async (understood, reason) => {
  searchFor("mai tai without", { items: [], understood, hidden_product_id: MAI_TAI.id });
  await screen.findByText(`Mai Tai is hidden: ${reason}`);
  expect(screen.queryByText(/^Mai Tai:/)).toBeNull();
  fireEvent.click(screen.getByRole("button", { name: "Open Mai Tai" }));
  expect(onOpen).toHaveBeenCalledWith(MAI_TAI);
});

it("names the words that are ignored, or checked only by name", async () => {
  searchFor("no runny nuts or citrus", {
    items: [COLA],
    understood: { ...NUTS, ignored: ["runny"], without_ingredients: ["citrus"] },
  });
  expect(await screen.findByText(/These results ignore “runny”/)).toBeDefined();
  expect(screen.getByText(/only checked ingredient names for “citrus”/)).toBeDefined();
});

it.each([{ ...NUTS, without: [] }, undefined])(
  "marks the rows for an allergen that may be named: %j",
  async (understood) => {
    searchFor("almond", { items: [MAI_TAI], understood });
    await screen.findByText("Mai Tai: Contains nuts");
    expect(screen.queryByRole("button", { pressed: true })).toBeNull();
  },
);

const option = (name: string, price_minor: number) => ({ name, price_minor, default: false, available: true });
const SIZES = [{ ...option("Small", 0), default: true, available: false }, option("Large", 300)];
const COCOA = drink("Cocoa", {
  choices: {
    base_price_minor: 600,
    needs_choice: true,
    reductions: [],
    size_reductions: [{ name: "Happy hour", kind: "percent_off", percent: 33, sizes: ["Large"] }],
    groups: [
      { name: "Size", min: 1, max: 1, is_size: true, options: SIZES },
      { name: "Topping", min: 0, max: 1, options: [option("Cream", 300)] },
    ],
  },
});

function Options() {
  const choosing = useChoosing("owl", COCOA, undefined, ["milk"]);
  return (
    <>
      <output>{choosing.price.price_minor}</output>
      {COCOA.choices?.groups.map((group) => (
        <ChoiceGroup key={group.name} group={group} choosing={choosing} words={WORDS} />
      ))}
    </>
  );
}

it("advertises only the sizes that can be ordered", () => {
  const { textContent } = show(<SizePrices drink={COCOA} words={WORDS} />, {});
  expect(textContent).toMatch(/^Large €6.03/);
});

it("prices sizes and extras with their discount, and marks an option with an avoided allergen", async () => {
  const cream = { group: "Topping", option: "Cream", allergens: ["milk"], allergens_incomplete: false };
  show(<Options />, { groups: [], option_labels: [cream] });
  expect(screen.getByRole("status").textContent).toBe("603");
  await screen.findByLabelText("Cream +€2.01 Contains milk");
  expect(screen.getByLabelText("Large €6.03")).toBeDefined();
});
