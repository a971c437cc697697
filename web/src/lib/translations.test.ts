import { describe, expect, it } from "vitest";
import type { BarAnswer } from "~/client/types.gen";
import { descriptionOf, nameOf, menuTranslator } from "./translations";

const drink = {
  name: "Gin & Tonic",
  description: "Long and bitter",
  translations: [
    { locale: "zh-TW", name: "琴通寧", description: "" },
    { locale: "zh-CN", name: "金汤力", description: "清爽微苦" },
    { locale: "de-AT", name: "Gin Tonic", description: "" },
  ],
};

describe("a drink's displayed name", () => {
  it("uses the page's language, and includes the bar's original name", () => {
    expect(nameOf(drink, "en", "zh-CN")).toEqual({
      text: "金汤力",
      lang: undefined,
      own: { text: "Gin & Tonic", lang: "en" },
    });
  });

  it("prefers another region of the page's language to another language", () => {
    expect(nameOf(drink, "en", "de").text).toBe("Gin Tonic");
  });

  it("gets a lang attribute if only another script is available", () => {
    const { text, lang } = nameOf({ ...drink, translations: drink.translations.slice(0, 1) }, "en", "zh-CN");
    expect([text, lang]).toEqual(["琴通寧", "zh-TW"]);
  });

  it("stays the original if that matches the page's language or no translation does", () => {
    expect(nameOf(drink, "en", "en-XB")).toEqual({ text: "Gin & Tonic", lang: undefined, own: null });
    expect(nameOf(drink, "en", "fr")).toEqual({ text: "Gin & Tonic", lang: "en", own: null });
    expect(nameOf(drink, null, "fr")).toEqual({ text: "Gin & Tonic", lang: undefined, own: null });
  });

  it("omits the original if the translation is identical", () => {
    const same = { name: "Negroni", translations: [{ locale: "de", name: "Negroni" }] };
    expect(nameOf(same, "en", "de").own).toBeNull();
  });

  it("ignores a translation with an invalid language tag", () => {
    expect(nameOf({ name: "Sour", translations: [{ locale: "x_!", name: "?" }] }, "en", "de").text).toBe("Sour");
  });
});

it("falls back to the original description if it has no translation", () => {
  expect(descriptionOf(drink, "en", "zh-CN")).toEqual({ text: "清爽微苦", lang: undefined });
  expect(descriptionOf(drink, "en", "de")).toEqual({ text: "Long and bitter", lang: "en" });
});

it("translates ingredient names, and keeps the original if there is no translation", () => {
  const bar = { look: { language: "en", accent_color: null, logo: null, photograph: null } } as unknown as BarAnswer;
  const translations = [{ locale: "fr", name: "Jus de citron vert" }];
  const words = menuTranslator({ bar, ingredient_translations: [{ text: "Lime juice", translations }] }, "fr");
  expect(words.ingredient("Lime juice").text).toBe("Jus de citron vert");
  expect(words.ingredient("Gin")).toEqual({ text: "Gin", lang: "en", own: null });
  expect(menuTranslator(undefined, "fr").ingredient("Gin")).toEqual({ text: "Gin", lang: undefined, own: null });
});
