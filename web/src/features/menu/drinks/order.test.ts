import { expect, it } from "vitest";
import { arrangedSections, groupBySection, moveProduct, moveSection, renameSection } from "./order";

const drink = (id: string, section: string, status = "active") => ({ id, section, status });
const menu = groupBySection([drink("1", "B"), drink("2", "A"), drink("3", "B"), drink("4", "A", "archived")]);
const shown = (sections: typeof menu) =>
  arrangedSections(sections).map(({ name, product_ids: ids }) => `${name} ${ids.join("")}`);

it("keeps sections and products in their order", () => {
  expect(shown(menu)).toEqual(["B 13", "A 24"]);
});

it.each([
  ["3", -1, ["B 31", "A 24"]],
  ["1", -1, ["B 13", "A 24"]],
  ["3", 1, ["B 1", "A 324"]],
  ["2", -1, ["B 132", "A 4"]],
  ["2", 1, ["B 13", "A 24"]],
] as const)("moves drink %s by %i position, crossing section boundaries", (id, by, expected) => {
  expect(shown(moveProduct(menu, id, by))).toEqual(expected);
});

it("moves and renames sections, and merges two that get the same name", () => {
  expect(shown(moveSection(menu, 1, -1))).toEqual(["A 24", "B 13"]);
  expect(shown(renameSection(menu, 0, "Sours "))).toEqual(["Sours 13", "A 24"]);
  expect(shown(renameSection(menu, 0, "A"))).toEqual(["A 1324"]);
});
