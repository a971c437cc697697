import { expect, it } from "vitest";
import type { MenuAnswer } from "~/client/types.gen";
import type { Order } from "./orders-api";
import { splitByAvailability } from "./again";

const lines = ["Negroni", "Martini", "Zombie", "Martini"].map((name) => ({ product_id: name, name, quantity: 1 }));
const products = [
  { id: "Negroni", available: true },
  { id: "Martini", available: false, translations: [{ locale: "en", name: "Dry Martini" }] },
];

it("reorders the available drinks, and lists each unavailable one once by its translated name", () => {
  const menu = { sections: [{ name: "", products }] } as unknown as MenuAnswer;
  const { offered, missing } = splitByAvailability({ lines } as unknown as Order, menu);
  expect(offered.map(({ name }) => name)).toEqual(["Negroni"]);
  expect(missing).toEqual(["Dry Martini", "Zombie"]);
});
