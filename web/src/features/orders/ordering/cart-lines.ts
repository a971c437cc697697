import { cartOf, type CartLine } from "./cart";

/** Changes and converts the lines of a cart. The menu's first view only adds lines, and does not load this. */

/** Sets a line's quantity. Zero removes the line. */
export function setQuantity(barId: string, index: number, quantity: number): void {
  const cart = cartOf(barId);
  const { lines, submission } = cart.get();
  const line = lines[index];
  if (line === undefined) return;
  cart.set({ lines: quantity < 1 ? lines.toSpliced(index, 1) : lines.with(index, { ...line, quantity }), submission });
}

/** Replaces a line's drink, and keeps its quantity and note. */
export function replaceDrink(barId: string, index: number, productId: string, name: string): void {
  const cart = cartOf(barId);
  const { lines, submission } = cart.get();
  const line = lines[index];
  if (line !== undefined)
    cart.set({ lines: lines.with(index, { ...line, productId, name, choices: undefined }), submission });
}

/** Sets whether the bar may use substitutes for a line's ingredients that have run out. */
export function allowSubstitutes(barId: string, index: number, isAllowed: boolean): void {
  const cart = cartOf(barId);
  const { lines, submission } = cart.get();
  const line = lines[index];
  if (line !== undefined) cart.set({ lines: lines.with(index, { ...line, noSubstitutes: !isAllowed }), submission });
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
