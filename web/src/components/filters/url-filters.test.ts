import { expect, it } from "vitest";
import { filtersIn } from "./url-filters";

it("reads known filters as text, and a single date as that day", () => {
  const values = { table: 4, guest: " ", from: "", to: "2026-12-25", format: "csv" };
  expect(filtersIn(values, ["from", "to", "table", "guest"])).toEqual({
    from: "2026-12-25",
    to: "2026-12-25",
    table: "4",
  });
});
