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

describe("the name that a page shows", () => {
  it("is the one in its language, with the bar's own beside it", () => {
    expect(nameOf(drink, "en", "zh-CN")).toEqual({
      text: "金汤力",
      lang: undefined,
      own: { text: "Gin & Tonic", lang: "en" },
    });
  });

  it("is of another region rather than of another language", () => {
    expect(nameOf(drink, "en", "de").text).toBe("Gin Tonic");
  });

  it("is marked where only another script is there", () => {
    const { text, lang } = nameOf({ ...drink, translations: drink.translations.slice(0, 1) }, "en", "zh-CN");
    expect([text, lang]).toEqual(["琴通寧", "zh-TW"]);
  });

  it("is the bar's own where that fits or nothing does", () => {
    expect(nameOf(drink, "en", "en-XB")).toEqual({ text: "Gin & Tonic", lang: undefined, own: null });
    expect(nameOf(drink, "en", "fr")).toEqual({ text: "Gin & Tonic", lang: "en", own: null });
    expect(nameOf(drink, null, "fr")).toEqual({ text: "Gin & Tonic", lang: undefined, own: null });
  });

  it("stands there once where the translation says the same", () => {
    const same = { name: "Negroni", translations: [{ locale: "de", name: "Negroni" }] };
    expect(nameOf(same, "en", "de").own).toBeNull();
  });

  it("survives a language that is none", () => {
    expect(nameOf({ name: "Sour", translations: [{ locale: "x_!", name: "?" }] }, "en", "de").text).toBe("Sour");
  });
});

it("describes in the bar's words what nobody has translated", () => {
  expect(descriptionOf(drink, "en", "zh-CN")).toEqual({ text: "清爽微苦", lang: undefined });
  expect(descriptionOf(drink, "en", "de")).toEqual({ text: "Long and bitter", lang: "en" });
});

it("says ingredients in the page's language, and others as they stand on the menu", () => {
  const bar = { look: { language: "en", accent_color: null, logo: null, photograph: null } } as unknown as BarAnswer;
  const translations = [{ locale: "fr", name: "Jus de citron vert" }];
  const words = menuTranslator({ bar, ingredient_translations: [{ text: "Lime juice", translations }] }, "fr");
  expect(words.ingredient("Lime juice").text).toBe("Jus de citron vert");
  expect(words.ingredient("Gin")).toEqual({ text: "Gin", lang: "en", own: null });
  expect(menuTranslator(undefined, "fr").ingredient("Gin")).toEqual({ text: "Gin", lang: undefined, own: null });
});
