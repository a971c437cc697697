import { describe, expect, it } from "vitest";
import type { Drink, Menu } from "./api";
import {
  countFilters,
  describeAvailability,
  isWholeMenu,
  unexpectedlyAlcoholic,
  WHOLE_MENU,
  type Search,
} from "./search";
import { countUndeclared, searchLocally } from "./search-here";

const drink = (name: string, ingredients: string[], more: Partial<Drink> = {}): Drink => ({
  id: name,
  name,
  description: "",
  ingredients,
  price_minor: 900,
  currency: "EUR",
  available: true,
  servings_left: null,
  eighty_sixed: false,
  glass: "",
  abv_permille: null,
  tags: [],
  allergens: [],
  may_contain: [],
  allergens_incomplete: false,
  hours: [],
  translations: [],
  image: null,
  ...more,
});
const sections = [
  {
    name: "Sours",
    translations: [],
    products: [
      drink("Daiquiri", ["White rum", "Lime juice"], { tags: ["sour"] }),
      drink("Pisco sour", ["Pisco", "Lemon juice"], { tags: ["sour"], allergens: ["eggs"] }),
    ],
  },
  {
    name: "After dinner",
    translations: [],
    products: [
      drink("Grasshopper", ["Crème de menthe", "Crème de cacao"], {
        description: "Mint, cold and green",
        available: false,
      }),
      drink("Ginger tea", ["Ginger"], { abv_permille: 0 }),
    ],
  },
];
const menuOf = (listed: Menu["sections"], translated: Menu["ingredient_translations"] = []) =>
  ({ sections: listed, ingredient_translations: translated }) as Menu;
const names = (search: Partial<Search>) =>
  searchLocally(menuOf(sections), { ...WHOLE_MENU, ...search }).map(({ name }) => name);

describe("the local menu search", () => {
  it("counts the drinks that are hidden only because their allergens are undeclared", () => {
    const products = [
      drink("Mule", [], { allergens_incomplete: true }),
      drink("Mai Tai", [], { allergens: ["nuts"], allergens_incomplete: true }),
      drink("Cola", []),
    ];
    const menu = [{ name: "All", translations: [], products }];
    expect(countUndeclared(menuOf(menu), { ...WHOLE_MENU, without: ["nuts"] })).toBe(1);
    expect(countUndeclared(menuOf(menu), WHOLE_MENU)).toBe(0);
  });

  it("finds by name, by ingredient and by description", () => {
    expect(names({ words: "daiq" })).toEqual(["Daiquiri"]);
    expect(names({ words: "lemon" })).toEqual(["Pisco sour"]);
    expect(names({ words: "cold" })).toEqual(["Grasshopper"]);
  });

  it("requires every word, in any order, and ignores case and accents", () => {
    expect(names({ words: "LIME rum" })).toEqual(["Daiquiri"]);
    expect(names({ words: "creme" })).toEqual(["Grasshopper"]);
    expect(names({ words: "lime pisco" })).toEqual([]);
  });

  it("ranks a name match above an ingredient match", () => {
    const menu = [
      {
        name: "",
        translations: [],
        products: [drink("Sour", ["Gin"]), drink("Gin fizz", [])],
      },
    ];
    const found = searchLocally(menuOf(menu), { ...WHOLE_MENU, words: "gin" }).map(({ name }) => name);
    expect(found).toEqual(["Gin fizz", "Sour"]);
  });

  it("matches all of a drink's translations", () => {
    const translations = [{ locale: "zh-CN", name: "金汤力", description: "清爽" }];
    const menu = [
      {
        name: "",
        translations: [],
        products: [
          drink("Bitter", ["金巴利", "汤", "力"]),
          drink("Gin & Tonic", [], { translations }),
          drink("Café", []),
        ],
      },
    ];
    const translated = [{ text: "金巴利", translations: [{ locale: "en", name: "Campari" }] }];
    const find = (words: string) =>
      searchLocally(menuOf(menu, translated), { ...WHOLE_MENU, words }).map(({ name }) => name);
    expect(find("金汤力")).toEqual(["Gin & Tonic"]);
    expect(find("爽")).toEqual(["Gin & Tonic"]);
    expect(find("campari")).toEqual(["Bitter"]);
    expect(find("Cafe")).toEqual(["Café"]);
    expect(find("?")).toEqual([]);
  });

  it("applies every filter", () => {
    expect(names({ tags: ["sour"] })).toEqual(["Daiquiri", "Pisco sour"]);
    expect(names({ tags: ["sour"], without: ["eggs"] })).toEqual(["Daiquiri"]);
    expect(names({ isAlcoholFree: true })).toEqual(["Ginger tea"]);
    expect(names({ isAvailable: true, words: "mint" })).toEqual([]);
  });
});

it("distinguishes an empty search from one with words or filters", () => {
  expect(isWholeMenu({ ...WHOLE_MENU, words: "  " })).toBe(true);
  expect(isWholeMenu({ ...WHOLE_MENU, isAvailable: true })).toBe(false);
  expect(countFilters({ ...WHOLE_MENU, words: "gin", tags: ["sour"], isAlcoholFree: true })).toBe(2);
});

it.each([
  [true, null, null],
  [true, 12, null],
  [true, 3, "Only 3 left"],
  [false, 0, "Sold out"],
])("describes a drink with available=%s and %s servings left as %s", (available, servings, text) => {
  expect(describeAvailability({ available, servings_left: servings })).toBe(text);
});

it("never offers an undeclared drink as free of an allergen", () => {
  const products = [drink("Known", []), drink("Unknown", [], { allergens_incomplete: true })];
  const found = searchLocally(menuOf([{ name: "", translations: [], products }]), { ...WHOLE_MENU, without: ["eggs"] });
  expect(found.map(({ name }) => name)).toEqual(["Known"]);
});

const MISLEADING = ["no egg", "Ohne Ei", "egg-free", "-egg", "anything but egg", "sober", "0%", "alcohol"];
it.each(MISLEADING)("returns no misleading literal match for “%s”", (words) => {
  const description = "No egg-free original, ohne Ei, anything but sober, 0% regret or alcohol";
  const products = [drink("Flip", ["Egg"], { description })];
  expect(searchLocally(menuOf([{ name: "", translations: [], products }]), { ...WHOLE_MENU, words })).toEqual([]);
});

it.each([
  ["Without Alcohol", ["Lemonade", "Virgin Mule"]],
  ["Sans alcool", ["Lemonade", "Virgin Mule"]],
  ["Ohne Alkohol", ["Lemonade", "Virgin Mule"]],
  ["无酒精", ["Lemonade", "Virgin Mule"]],
  ["Long drinks", ["Virgin Mule"]],
])("warns of unexpected alcohol in the section %s", (name, warned) => {
  const products = [
    drink("Lemonade", [], { abv_permille: 34 }),
    drink("Virgin Mule", [], { abv_permille: 35 }),
    drink("Cola", [], { abv_permille: 0 }),
  ];
  expect(unexpectedlyAlcoholic([{ name, translations: [], products }])).toEqual(warned);
});

it.each(["sweet", "süß", "dulce", "sucré", "甜"])("finds a taste offline: %s", (words) => {
  const products = [
    drink("Negroni", [`${words} vermouth`], { tags: ["bitter"] }),
    drink("Colada", ["Rum"], { tags: ["sweet"] }),
    drink("Gimlet", ["Gin"], { tags: ["sour"] }),
  ];
  const found = searchLocally(menuOf([{ name: "All", translations: [], products }]), { ...WHOLE_MENU, words });
  expect(found.map(({ name }) => name)).toEqual(["Negroni", "Colada"]);
});
