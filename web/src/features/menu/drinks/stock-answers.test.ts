import { expect, it } from "vitest";
import type { Level } from "~/lib/stock-levels";
import type { Product } from "./api";
import { additionsOf } from "./stock-answers";
import { blankLine, type StockAnswer } from "./typed";

const HAVE = "counted";

function send(...answers: [id: string, stock?: StockAnswer][]) {
  const levels = [
    ...["mezcal", "mint", "fino"].map((id) => ({ ingredient_id: id, assumed: true, is_replaced: false })),
    { ingredient_id: "gin", assumed: true, is_replaced: true },
  ];
  const lines = answers.map(([, stock]) => ({ ...blankLine(), stock }));
  const saved = answers.map(([ingredient_id]) => ({ ingredient_id }));
  return additionsOf(lines, saved as Product["recipe"], levels as Level[]);
}

it("sends one addition for each mode, each ingredient once, and only for what is still assumed", () => {
  expect(send(["mezcal", HAVE], ["fino", "to_buy"], ["mezcal", HAVE], ["mint", "untracked"], ["gin"])).toEqual([
    {
      mode: "counted",
      only_assumed: true,
      items: [{ ingredient_id: "mezcal" }, { ingredient_id: "mint", unit: "unknown" }],
    },
    { mode: "to_buy", only_assumed: true, items: [{ ingredient_id: "fino" }] },
  ]);
});

it("drops a draft's answer about a name that a bottle has replaced since", () => {
  expect(send(["gin", HAVE])).toEqual([]);
});
