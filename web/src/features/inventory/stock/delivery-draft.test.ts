import { expect, it } from "vitest";
import type { Ingredient } from "./api";
import { canSendAgain, emptyDraft, requestLine } from "./delivery-draft";

const GIN = { unit: "ml", pack: { unit: "bottle", price_minor: 1890 } } as Ingredient;

it.each([
  [
    { amount: "2", unit: "bottle", cost: null },
    { amount: "2", unit: "bottle", cost: "37.80" },
  ],
  [
    { amount: "2", unit: "", cost: "35" },
    { amount: "2", unit: "bottle", cost: "35" },
  ],
  [
    { amount: "2", unit: "bottle", cost: "" },
    { amount: "2", unit: "bottle" },
  ],
  [
    { amount: "1,5", unit: "l", cost: null },
    { amount: "1.5", unit: "l" },
  ],
  [{ amount: "", unit: "", cost: null }, {}],
])("suggests a price only for packs, and never replaces a typed price: %j", (line, sent) => {
  expect(requestLine({ id: "1", ...line }, GIN, "EUR")).toEqual({ ingredient_id: "1", ...sent });
});

it("does not resend a delivery once its idempotency key may have expired", () => {
  const draft = { ...emptyDraft(), sent: { body: { lines: [] }, atMs: 0 } };
  expect([canSendAgain(draft, 3_600_000), canSendAgain(draft, 24 * 3_600_000)]).toEqual([true, false]);
});
