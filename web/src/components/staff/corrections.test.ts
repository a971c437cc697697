import { expect, it } from "vitest";
import type { Level } from "~/lib/stock-levels";
import { listCorrections } from "./corrections";

it.each([
  [0, ["new_bottle", "some_left", "empty"]],
  [250, ["new_bottle", "empty"]],
  [625, ["empty"]],
])("offers a new bottle only if the recorded %i ml cannot be the one just opened", (ml, offered) => {
  const level = {
    tracked: true,
    pack: { unit: "bottle", count: 1, size_base: 750_000 },
    available: { base: ml * 1000 },
  };
  expect(listCorrections(level as Level, false).map(([correction]) => correction)).toEqual(offered);
});
