import { cartOf, type CartLine } from "./cart";

/** Changes and converts the lines of a cart. The menu's first view only adds lines, and does not load this. */

/** Changes one line. A quantity of zero removes it. */
export function changeLine(barId: string, index: number, change: Partial<CartLine>): void {
  const cart = cartOf(barId);
  const { lines, submission } = cart.get();
  const line = lines[index];
  if (line === undefined) return;
  const changed = lines.with(index, { ...line, ...change });
  cart.set({ lines: changed.filter(({ quantity }) => quantity > 0), submission });
}

/** Converts a cart line to the API's request format. */
export function toRequest({ productId, quantity, note, noSubstitutes, choices }: CartLine) {
  return {
    product_id: productId,
    quantity,
    note,
    ...(choices === undefined ? {} : { choices: [...choices] }),
    ...(noSubstitutes === undefined ? {} : { allow_substitutes: !noSubstitutes }),
  };
}
