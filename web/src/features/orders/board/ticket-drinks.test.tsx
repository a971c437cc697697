import { render } from "@testing-library/react";
import { expect, test } from "vitest";
import { ShortLabel } from "./ticket-drinks";

test.each([
  [{ allergens: [], allergens_incomplete: false }, ""],
  [{ allergens: [], allergens_incomplete: true }, "+?"],
  [undefined, "+?"],
])("a small ticket tells an undeclared drink from one without allergens: %j", (label, text) => {
  expect(render(<ShortLabel label={label} />).container.textContent.trim()).toBe(text);
});
