import { i18n } from "@lingui/core";
import { t } from "@lingui/core/macro";
import type { ProductPatch, RecipeLineRequest, SizesRequest, UnfinishedLineAnswer } from "~/client/types.gen";
import { fold } from "~/lib/fold";
import { quantityForField } from "~/lib/quantity";
import type { Product } from "./api";
import { changedDetails, detailsOf, type Details } from "./details";
import type { Paste } from "./pasted";
import { servingRequest, typedServing, type Serving, type TypedServing } from "./typed-serving";
import { sizesRequest, typedSizes, type TypedSizes } from "./typed-sizes";

type KeptLine = Product["recipe"][number];

/** The host's answer to "Have it" or "Need to buy". What has no usual pack stays `untracked`. */
export type StockAnswer = "counted" | "untracked" | "to_buy";

/** The form state of a recipe line. */
export interface TypedLine {
  /** A stable key that survives moving or removing lines. */
  key: number;
  amount: string;
  ingredient: string;
  isOptional: boolean;
  isGarnish: boolean;
  /** The substitutes' names, separated by commas. */
  substitutes: string;
  /** The saved line at the time the form was opened. */
  kept?: KeptLine | undefined;
  /** The imported text, if the server could not read it. */
  written?: UnfinishedLineAnswer | undefined;
  stock?: StockAnswer | undefined;
  /** The line of the paste's reading that this one started as. */
  pastedAs?: string | undefined;
}

/** The form state of a drink. The server parses the typed text. */
export interface TypedDrink extends TypedServing {
  name: string;
  section: string;
  price: string;
  description: string;
  details: Details;
  lines: readonly TypedLine[];
  /** If there are any, they replace `price`. */
  sizes?: TypedSizes | undefined;
  /** Whether guests see the drink. A new drink is visible. */
  status: Product["status"];
  /** The text that the form was filled from. It is shown, and never saved. */
  paste?: Paste | undefined;
}

/** Names by ingredient id, or by `KIND_PREFIX` and the id of a kind. */
export type Names = ReadonlyMap<string, string>;

export const KIND_PREFIX = "kind:";

/** Marks a further label of a kind, which can be typed but never names a saved line. */
export const ANY_PREFIX = "any:";

/** Labels a kind, as in "Any gin". Only English has the name in mid-sentence. */
export function nameAny(name: string): string {
  const kind = i18n.locale.startsWith("en") ? name.charAt(0).toLowerCase() + name.slice(1) : name;
  return t`Any ${kind}`;
}

/** Names a line as it was written, or else by the bottle or the kind that it asks for. */
export function nameLine({ kind, ingredient_id: id, written }: KeptLine, names: Names): string | undefined {
  if (written) return written;
  return kind ? (names.get(KIND_PREFIX + kind) ?? nameAny(kind)) : names.get(id);
}

function ingredientRequest(typed: string, names: Names): { kind: string } | { written: string } {
  const key = [...names].find(([, name]) => fold(name) === fold(typed))?.[0];
  const prefix = [KIND_PREFIX, ANY_PREFIX].find((start) => key?.startsWith(start));
  return key && prefix ? { kind: key.slice(prefix.length) } : { written: typed };
}

let keyLast = 0;

export function blankLine(): TypedLine {
  keyLast += 1;
  return { key: keyLast, amount: "", ingredient: "", isOptional: false, isGarnish: false, substitutes: "" };
}

const isBlank = ({ amount, ingredient }: TypedLine) => amount.trim() === "" && ingredient.trim() === "";

/** Returns the lines with a blank one at the end for the next ingredient. */
export function withBlankLine(lines: readonly TypedLine[]): TypedLine[] {
  // A restored draft has keys from before the page was loaded.
  keyLast = Math.max(keyLast, ...lines.map(({ key }) => key));
  const last = lines.at(-1);
  return last !== undefined && isBlank(last) ? [...lines] : [...lines, blankLine()];
}

/** Starts a line for each of these ingredients that the form lacks. */
export function withIngredients(typed: TypedDrink, ingredients: readonly string[] = []): TypedDrink {
  const lacking = ingredients.filter((name) => !typed.lines.some(({ ingredient }) => fold(ingredient) === fold(name)));
  if (lacking.length === 0) return typed;
  const filled = withBlankLine(typed.lines).slice(0, -1);
  const started = lacking.map((ingredient) => Object.assign(blankLine(), { ingredient }));
  return { ...typed, lines: withBlankLine([...filled, ...started]) };
}

export const BLANK: Omit<TypedDrink, "lines"> = {
  name: "",
  section: "",
  price: "",
  description: "",
  status: "active",
  details: detailsOf(),
  ...typedServing(),
};

/** Converts a current or earlier recipe to form lines. */
export function typedRecipe(recipe: readonly KeptLine[], names: Names): TypedLine[] {
  return withBlankLine(recipe.map((line) => typedLine(line, names)));
}

function typedLine(line: KeptLine, names: Names): TypedLine {
  return {
    ...blankLine(),
    amount: quantityForField(line),
    ingredient: nameLine(line, names) ?? "",
    isOptional: line.optional,
    isGarnish: line.garnish,
    substitutes: line.substitutes.map((id) => names.get(id) ?? "").join(", "),
    kept: line,
  };
}

/** Returns the initial form state for a drink. The caller formats `price`, because it knows the currency. */
export function typedOf(product: Product, names: Names, price: string): TypedDrink {
  const { name, section, description, recipe, status } = product;
  const lines = withBlankLine([
    ...recipe.map((line) => typedLine(line, names)),
    ...(product.unfinished_lines ?? []).map(writtenLine),
  ]);
  const sizes = product.sizes && typedSizes(product.sizes, product);
  return {
    name,
    section,
    price,
    sizes,
    description,
    status,
    lines,
    details: detailsOf(product),
    ...typedServing(product),
  };
}

function writtenLine(written: UnfinishedLineAnswer): TypedLine {
  const { amount, ingredient, optional: isOptional, garnish: isGarnish } = written;
  return { ...blankLine(), amount, ingredient, isOptional, isGarnish, written };
}

/** An imported line stays text until it has an amount and has been edited, so the others can be finished later. */
export function isUnfinished({ written, amount, ingredient }: TypedLine): boolean {
  if (written === undefined || ingredient.trim() === "") return false;
  return amount.trim() === "" || (amount === written.amount && ingredient === written.ingredient);
}

function lineRequest(line: TypedLine, names: Names): RecipeLineRequest {
  const { kept } = line;
  const before = kept === undefined ? undefined : typedLine(kept, names);
  const isSame = line.ingredient.trim() === before?.ingredient;
  const substitutes = line.substitutes
    .split(/[,，、]/)
    .map((name) => name.trim())
    .filter(Boolean);
  return {
    // Untouched values are sent back exactly as they were received, without rounding.
    ...(isSame && kept !== undefined
      ? { ingredient_id: kept.ingredient_id, kind: kept.kind ?? "", written: kept.written ?? "" }
      : ingredientRequest(line.ingredient.trim(), names)),
    ...(isSame && kept !== undefined && line.amount === before?.amount
      ? { amount: kept.amount, unit: kept.unit }
      : { amount: line.amount.trim() }),
    optional: line.isOptional,
    garnish: line.isGarnish,
    ...(line.substitutes === before?.substitutes
      ? { substitutes: kept?.substitutes ?? [] }
      : { substitute_names: substitutes }),
  };
}

/** Returns the lines for the server to read. */
export function filledLines({ lines }: Pick<TypedDrink, "lines">): TypedLine[] {
  return lines.filter((line) => !isBlank(line) && !isUnfinished(line));
}

export function recipeRequest(typed: Pick<TypedDrink, "lines">, names: Names): RecipeLineRequest[] {
  return filledLines(typed).map((line) => lineRequest(line, names));
}

/** The request body for saving a drink. */
export interface DrinkRequest extends Serving {
  name: string;
  section: string;
  price?: string;
  sizes?: SizesRequest;
  description: string;
  recipe: RecipeLineRequest[];
  unfinished_lines: UnfinishedLineAnswer[];
}

/** Converts the whole form to a request. */
export function drinkRequest(typed: TypedDrink, names: Names): DrinkRequest {
  const sizes = sizesRequest(typed.sizes);
  return {
    name: typed.name.trim(),
    section: typed.section.trim(),
    ...(sizes ? { sizes } : { price: typed.price.trim() }),
    description: typed.description.trim(),
    recipe: recipeRequest(typed, names),
    unfinished_lines: typed.lines.filter(isUnfinished).map((line) => ({
      amount: line.amount.trim(),
      ingredient: line.ingredient.trim(),
      optional: line.isOptional,
      garnish: line.isGarnish,
    })),
    ...servingRequest(typed),
  };
}

/** Returns the fields that differ from the form's initial state `before`. */
export function changedDrink(before: TypedDrink, typed: TypedDrink, names: Names): ProductPatch {
  const old = { ...drinkRequest(before, names), status: before.status };
  const wanted = { ...(old.sizes && { sizes: { options: [] } }), ...drinkRequest(typed, names), status: typed.status };
  const changed = Object.entries(wanted).filter(
    ([name, value]) => JSON.stringify(value) !== JSON.stringify(old[name as keyof typeof old]),
  );
  return { ...Object.fromEntries(changed), ...changedDetails(before.details, typed.details) };
}

/** Returns the existing section's spelling of a typed name, so that "sours" becomes "Sours". */
export function knownSection(typed: string, sections: readonly string[]): string {
  return sections.find((name) => fold(name) === fold(typed.trim())) ?? typed;
}
