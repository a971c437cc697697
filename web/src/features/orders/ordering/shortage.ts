import { ApiProblem } from "~/lib/problem";
import { formatQuantity } from "~/lib/quantity";

/** An ingredient with too little stock for an order. */
export interface Shortage {
  name: string;
  needed: string;
  available: string;
}

function describeQuantity(value: unknown): string {
  const { amount, unit } = (value ?? {}) as { amount?: unknown; unit?: unknown };
  return typeof amount === "string" && typeof unit === "string" ? formatQuantity({ amount, unit }) : "";
}

/** Returns the shortages of an `insufficient_stock` error, and none for any other error. */
export function shortagesOf(error: unknown): Shortage[] {
  if (!(error instanceof ApiProblem) || error.code !== "insufficient_stock") return [];
  return readShortages(error.body.shortages);
}

/** Parses the shortages of a refusal or a quote. */
export function readShortages(shortages: unknown): Shortage[] {
  if (!Array.isArray(shortages)) return [];
  return shortages.flatMap((item: unknown) => {
    const shortage = item as { name?: unknown; needed?: unknown; available?: unknown } | null;
    if (typeof shortage?.name !== "string") return [];
    return [
      {
        name: shortage.name,
        needed: describeQuantity(shortage.needed),
        available: describeQuantity(shortage.available),
      },
    ];
  });
}

/** Which of a drink's ingredients are short. */
export function shortIngredients(ingredients: readonly string[], shortages: readonly Shortage[]): string[] {
  const short = new Set(shortages.map(({ name }) => name));
  return ingredients.filter((ingredient) => short.has(ingredient));
}
