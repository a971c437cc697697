import { expect, it } from "vitest";
import { parseProblem } from "~/lib/problem";
import { codePageOf, isEncodingError, nonAsciiSamples, otherNotes } from "./letters";

const refused = (detail: string) => parseProblem(422, { code: "validation_failed", detail });
const drink = (product: string, change: "new" | "not_in_file") => ({ product, section: "Rövidek", change, fields: [] });

it("distinguishes an encoding error from other reasons to refuse a file", () => {
  expect(
    isEncodingError(
      refused("`á` could also be `į`. Save it as “CSV UTF-8”, or state the `encoding`, such as windows-1250."),
    ),
  ).toBe(true);
  expect(isEncodingError(refused("The file is not a menu: the file is not text in euc-kr."))).toBe(true);
  expect(isEncodingError(refused("The file is not a menu: it is a picture."))).toBe(false);
});

it("samples the file's non-ASCII names, excluding those that come from the existing menu", () => {
  expect(
    nonAsciiSamples({
      changes: [drink("Pezsgő", "new"), drink("Gin", "new"), drink("Crème", "not_in_file")],
      new_ingredients: ["Meggypálinka", "Soda"],
      notes: [],
    }),
  ).toEqual(["Pezsgő", "Meggypálinka", "Rövidek"]);
});

it("falls back to the word quoted in the encoding note if all names are ASCII", () => {
  const notes = ["read as windows-1252, in which a word is `süß`. If it is `sьЯ`, state the `encoding`"];
  expect(codePageOf({ notes })).toBe("windows-1252");
  expect(otherNotes({ notes })).toEqual([]);
  expect(nonAsciiSamples({ changes: [drink("Gin", "not_in_file")], new_ingredients: ["Soda"], notes })).toEqual([
    "süß",
  ]);
});
