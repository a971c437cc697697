import { t } from "@lingui/core/macro";
import { Button } from "~/components/button";
import { Chips } from "~/components/chips";
import { Notice } from "~/components/states";
import { describeError } from "~/lib/problem";
import { formatQuantity } from "~/lib/quantity";
import { useChangeIngredient, type Ingredient } from "./api";

const SIZES = [
  { amount: "500", unit: "ml" },
  { amount: "700", unit: "ml" },
  { amount: "750", unit: "ml" },
  { amount: "1", unit: "l" },
];

/** Whether the ingredient is a liquid without a bottle size. */
export function isUnsizedLiquid({ pack, stock }: Ingredient): boolean {
  return pack === null && stock.on_hand.base_unit === "ul";
}

/** Sets a bottle size with one tap, so that the ingredient is counted in bottles. */
export function PackChoice({ bar, ingredient }: { bar: string; ingredient: Ingredient }) {
  const change = useChangeIngredient(bar);
  const choose = (equals: { amount: string; unit: string }) =>
    change.mutate({
      ingredient,
      conversions: [
        ...ingredient.conversions.filter(({ unit }) => unit !== "bottle"),
        { amount: "1", unit: "bottle", equals },
      ],
      pack: { unit: "bottle" },
    });
  return (
    <Chips legend={t`Bottle size`}>
      {SIZES.map((size) => (
        <Button key={size.amount} disabled={change.isPending} onClick={() => choose(size)}>
          {formatQuantity(size)}
        </Button>
      ))}
      {change.isError && <Notice tone="bad">{describeError(change.error)}</Notice>}
    </Chips>
  );
}
