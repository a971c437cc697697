import { expect, it } from "vitest";
import type { Tab } from "./api";
import { billOf, payableOf, unpaidLines } from "./bill";

it("does not call a drink paid if the rest of it was written off", () => {
  const drink = { kind: "drink", name: "Sour", corrects: null, price_minor: 900, due_minor: 0 };
  const lines = [
    { ...drink, number: 1, paid_minor: 900 },
    { ...drink, number: 2, paid_minor: 100 },
    { ...drink, number: 3, paid_minor: 0, kind: "write_off", corrects: 2, price_minor: -800 },
  ];
  const tab = { lines, total_minor: 1000, paid_minor: 1000, balance_minor: 0 } as Tab;
  expect(billOf(tab, { isForGuest: true })[0]?.rows.map(({ note }) => note)).toEqual(["Paid", "", ""]);
});

it("asks no more for a drink than the tab needs after a partly paid one was cancelled", () => {
  const drink = { kind: "drink", corrects: null };
  const lines = [
    { ...drink, number: 1, standing_minor: 0, due_minor: -525 },
    { ...drink, number: 2, standing_minor: 1300, due_minor: 650 },
    { ...drink, number: 3, standing_minor: 650, due_minor: 325 },
  ];
  const tab = { lines, balance_minor: 450 } as Tab;
  expect(unpaidLines(tab).map(({ number }) => number)).toEqual([2, 3]);
  expect([payableOf(tab, [2]), payableOf(tab, [3])]).toEqual([450, 450]);
});
