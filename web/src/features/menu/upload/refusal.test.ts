import { expect, it } from "vitest";
import { ApiProblem } from "~/lib/problem";
import { describeRefusal } from "./refusal";

const refused = (detail: string, ...errors: [pointer: string, message: string][]) =>
  describeRefusal(
    new ApiProblem(
      422,
      "validation_failed",
      detail,
      errors.map(([pointer, message]) => ({ pointer, message })),
      {},
    ),
  );

it("does not repeat the reason why a file is not a menu", () => {
  expect(
    refused("The file is not a menu: it is a picture. Type the drinks in.", [
      "/",
      "row 1: it is a picture. Type the drinks in",
    ]),
  ).toEqual(["The file is not a menu: it is a picture. Type the drinks in."]);
});

it("names the row of an error", () => {
  expect(
    refused(
      "The file is not a menu: a quote is open.",
      ["/", "row 7: a quote is open"],
      ["/price", "row 9: is missing"],
    ),
  ).toEqual(["The file is not a menu: a quote is open.", "See row 7.", "In row 9, price: is missing"]);
});
