import { expect, it } from "vitest";
import { withChoices, type Line } from "./ticket";

const sours = (quantity: number, note = ""): Line => ({ product_id: "sour", quantity, choices: [], note });

it("splits a line when some drinks get a note, and merges lines that become equal", () => {
  const three = sours(3);
  const split = withChoices([three], three, 1, { choices: [], note: "No egg" });
  expect(split).toEqual([sours(2), sours(1, "No egg")]);
  expect(withChoices(split, split[0]!, 2, { choices: [], note: "No egg" })).toEqual([sours(3, "No egg")]);
});
