/** What a field for an amount accepts, with a point or a comma. */
export const AMOUNT_PATTERN = String.raw`\d+([.,]\d{1,6})?`;

/** As the API takes it. */
export const readAmount = (typed: string) => typed.trim().replace(",", ".");
