import { describeChoices } from "~/lib/choices";
import type { Move, Order } from "./api";
import { COLUMNS, isIn } from "./columns";
import { unservedOf } from "./line-edits";
import type { Recipes } from "./recipes-api";

type Line = Order["lines"][number];

/** So many servings of one drink, or of drinks with one ingredient, over all orders that are not ready. */
export interface Total {
  id: string;
  name: string;
  servings: number;
  variants: ReadonlySet<string>;
  /** One of its lines. */
  line: Line;
}

const INGREDIENTS_MAX = 6; // More of them would push the drinks out of sight.

const isToMake = (order: Order) => COLUMNS.some((column) => column.phase !== "ready" && isIn(column, order));

/** Equal for what can be made in one shaker: a double does not go with a single. */
const variantOf = ({ product_id: id, choices, recipe }: Line) => JSON.stringify([id, describeChoices(choices), recipe]);

function add(totals: Map<string, Total>, id: string, name: string, line: Line): void {
  if (unservedOf(line) === 0) return;
  const { servings, variants } = totals.get(id) ?? { servings: 0, variants: new Set<string>() };
  totals.set(id, {
    id,
    name,
    servings: servings + unservedOf(line),
    variants: new Set([...variants, variantOf(line)]),
    line,
  });
}

const most = (totals: Map<string, Total>) => [...totals.values()].toSorted((a, b) => b.servings - a.servings);

/** What is to be made of each drink, the most first. */
export function drinkTotals(orders: readonly Order[]): Total[] {
  const totals = new Map<string, Total>();
  for (const line of orders.filter(isToMake).flatMap(({ lines }) => lines))
    add(totals, variantOf(line), line.name, line);
  return most(totals);
}

/** What several of those drinks need, the most first: one goes for the limes once. */
export function ingredientTotals(orders: readonly Order[], { products, names }: Recipes): Total[] {
  const totals = new Map<string, Total>();
  for (const line of orders.filter(isToMake).flatMap(({ lines }) => lines)) {
    const recipe = line.recipe ?? products.get(line.product_id)?.recipe;
    const needed = recipe?.filter(({ garnish, optional }) => !garnish && !optional) ?? [];
    for (const id of new Set(needed.map(({ ingredient_id }) => ingredient_id)))
      add(totals, id, names.get(id) ?? "", line);
  }
  return most(totals)
    .filter(({ variants }) => variants.size > 1)
    .slice(0, INGREDIENTS_MAX);
}

/** The orders that a total is made for. */
export function ordersOf(total: Total, orders: readonly Order[]): Order[] {
  return orders.filter((order) => isToMake(order) && order.lines.some((line) => total.variants.has(variantOf(line))));
}

/** The steps that a batch can take, each for all of its orders that are so far: to begin, to be ready. */
export function batchSteps(orders: readonly Order[]): Move[][] {
  return COLUMNS.map((column) =>
    orders.filter((order) => isIn(column, order)).map((order) => ({ order, to: column.next })),
  ).filter((moves) => moves.length > 0);
}
