import type { SizeRequest, SizesAnswer, SizesRequest } from "~/client/types.gen";
import { moneyForField } from "~/lib/money";
import { quantityForField } from "~/lib/quantity";

/** The form state of a size. The price is the full one. */
export interface TypedSize {
  name: string;
  amount: string;
  price: string;
  isDefault: boolean;
  /** The size as it was when the form opened. */
  saved?: SizesAnswer["options"][number];
}

export interface TypedSizes {
  /** The name of the sizes' choice group. */
  name: string;
  options: TypedSize[];
  /** What the amounts measure, once the user has chosen. Until then the server decides. */
  measures?: string;
}

export const NEW_SIZE: TypedSize = { name: "", amount: "", price: "", isDefault: false };

const amountForField = ({ amount, unit = "" }: SizesAnswer["options"][number]) =>
  amount === undefined ? "" : quantityForField({ amount, unit });

export function typedSizes(
  { name, options }: SizesAnswer,
  drink: { currency: string; needs_price: boolean },
): TypedSizes {
  return {
    name,
    options: options.map((saved) => ({
      name: saved.name,
      amount: amountForField(saved),
      price: drink.needs_price ? "" : moneyForField(saved.price_minor, drink.currency),
      isDefault: saved.default,
      saved,
    })),
  };
}

export function filledSizes(sizes: TypedSizes | undefined): TypedSize[] {
  return sizes?.options.filter(({ name, amount, price }) => (name + amount + price).trim() !== "") ?? [];
}

/** An untouched amount is sent back exactly as it was received. */
function sizeRequest({ name, amount, price, isDefault, saved }: TypedSize): SizeRequest {
  return {
    name: name.trim(),
    default: isDefault,
    ...(price.trim() !== "" && { price: price.trim() }),
    ...(saved?.amount !== undefined && amount === amountForField(saved)
      ? { amount: saved.amount, unit: saved.unit ?? null }
      : { amount: amount.trim() }),
    ...(saved && { previous_name: saved.name }),
  };
}

/** Returns undefined for a drink without sizes. */
export function sizesRequest(sizes: TypedSizes | undefined): SizesRequest | undefined {
  const options = filledSizes(sizes).map(sizeRequest);
  return sizes && options.length > 0
    ? { name: sizes.name, options, ...(sizes.measures && { measures: sizes.measures }) }
    : undefined;
}

/**
 * Changes what the amounts measure. `lines` are the values of `measures` for each recipe line, such as "25 ml".
 * Saved amounts that followed the previous line and do not fit the new one are cleared, so that they are filled in again.
 */
export function withMeasures(sizes: TypedSizes, lines: readonly string[], previous: string, measures: string) {
  const hasSizeOf = (line: string) => {
    const amount = (line === "drink" ? lines : [line]).reduce((sum, text) => sum + Number.parseFloat(text), 0);
    return sizes.options.some(({ saved }) => Math.abs(Number(saved?.amount) - amount) < 0.001);
  };
  const isStale = hasSizeOf(previous) && !hasSizeOf(measures);
  const cleared = (size: TypedSize): TypedSize =>
    isStale && size.saved && size.amount === amountForField(size.saved) ? { ...size, amount: "" } : size;
  return { ...sizes, measures, options: sizes.options.map(cleared) };
}

/** Fills in one field of the sizes that have it blank. */
export function withBlanksAs(sizes: TypedSizes | undefined, field: "name" | "price", value: string) {
  const filledIn = (size: TypedSize): TypedSize => ({ ...size, [field]: size[field].trim() || value });
  return sizes && { ...sizes, options: filledSizes(sizes).map(filledIn) };
}
