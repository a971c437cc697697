import { expect, it } from "vitest";
import { destinationOf } from "./destination";

it.each([
  [{ table_name: "Window", tab_label: "" }, "Window"],
  [{ tab_label: "Terrace" }, "Terrace"],
  [{ table_name: "Window", tab_label: "Window · Ada" }, "Window · Ada"],
])("takes %o to %s", (order, destination) => {
  expect(destinationOf(order)).toBe(destination);
});
