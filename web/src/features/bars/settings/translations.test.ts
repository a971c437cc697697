import { expect, it } from "vitest";
import { applyNames, missingFirst, nameIn } from "./translations";

const GIN = { text: "Gin", translations: [{ locale: "es", name: "Ginebra" }] };
const SOURS = { text: "Sours", translations: [{ locale: "de", name: "Saures" }] };

it("updates one language's translations and keeps those of other languages", () => {
  const changed = applyNames([GIN, SOURS], "de", { gin: " Wacholder ", Sours: "", Lime: "Limette", Rum: "" });
  expect(changed).toEqual([
    { text: "Gin", translations: [...GIN.translations, { locale: "de", name: "Wacholder" }] },
    { text: "Lime", translations: [{ locale: "de", name: "Limette" }] },
  ]);
  expect(nameIn(changed, "LIME", "de")).toBe("Limette");
  expect(nameIn(changed, "Lime", "es")).toBe("");
});

it("sorts untranslated texts first", () => {
  expect(missingFirst(["Sours", "Gin", "Lime"], (text) => text === "Sours")).toEqual(["Gin", "Lime", "Sours"]);
});
