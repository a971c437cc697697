import { expect, test } from "vitest";
import type { KindAnswer } from "~/client/types.gen";
import type { Level } from "~/lib/stock-levels";
import { bottleOptions, nameOptions } from "./counts-as-options";

const kinds = [
  { id: "Sloe gin", name: "Schlehengin", base_unit: "ul" },
  { id: "Gin", name: "Gin", base_unit: "ul" },
  { id: "Ginger", name: "Ingwer", base_unit: "mg" },
  { id: "Dark rum", name: "Dunkler Rum", base_unit: "ul" },
] as KindAnswer[];
const lacked = (name: string, drink_count: number) =>
  ({ name, drink_count, assumed: true, available: { base_unit: "ul" } }) as Level;
const levels = [lacked("quince ratafia", 1), lacked("dark rum", 3), lacked("unused", 0)];

function offered(search: string) {
  const { known, newName } = nameOptions(kinds, levels, "ul", search);
  return [known.map(({ id }) => id), newName];
}

test("without a search, the names that most drinks lack come first", () => {
  expect(offered("")).toEqual([["Dark rum", "quince ratafia"], ""]);
});

test("a search finds kinds of the bottle's measure, in the reader's language and in English", () => {
  expect(offered("gin")).toEqual([["Gin", "Sloe gin"], ""]);
  expect(offered("dunkler rum")).toEqual([["Dark rum"], ""]);
});

test("any other text is offered as a new name", () => {
  expect(offered(" quince ")).toEqual([["quince ratafia"], "quince"]);
});

test("a missing line is offered the bottles in stock, with its close relatives first", () => {
  const wines = [
    { id: "Gin", group: "spirits", family: "Gin" },
    { id: "Dry vermouth", group: "wine", family: "Vermouth", base_unit: "ul" },
    { id: "Prosecco", group: "wine", family: "Wine" },
    { id: "Red vermouth", group: "wine", family: "Vermouth" },
  ] as KindAnswer[];
  const bottle = (name: string, at: number, state = "ok") => {
    const { id, group } = wines[at] ?? {};
    return { ingredient_id: name, name, library_kind: id, group, state, available: { base_unit: "ul" } } as Level;
  };
  const shelf = [bottle("Roku", 0), bottle("Mionetto", 2), bottle("Carpano", 3), bottle("Dolin", 1, "out")];
  const found = bottleOptions({ id: "Dry vermouth", name: "Wermut" }, wines, shelf);
  expect(found.map(({ name }) => name)).toEqual(["Carpano", "Mionetto", "Roku"]);
});
