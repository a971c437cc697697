/** How much room an order gets on the board, from few orders to many. */
export const DENSITIES = ["roomy", "close", "tight"] as const;
export type Density = (typeof DENSITIES)[number];

/** More orders than this, and the next density begins. */
const ORDERS_MAX: Record<Density, number> = { roomy: 6, close: 12, tight: Number.POSITIVE_INFINITY };
/** So many orders must leave before there is more room again: a board that jumps at every order is not read. */
const ORDERS_BACK = 3;

/** The density for `count` orders, on a board that has the density `before`. */
export function densityFor(count: number, before: Density): Density {
  const fits = (density: Density, spare: number) => count <= ORDERS_MAX[density] - spare;
  const roomier = DENSITIES.slice(0, DENSITIES.indexOf(before)).find((density) => fits(density, ORDERS_BACK));
  return roomier ?? DENSITIES.slice(DENSITIES.indexOf(before)).find((density) => fits(density, 0)) ?? "tight";
}

const LEAN_AT = 3; // A board that is nearly even keeps the widths that it has.

/** Whether what waits needs most of the width, on a board where that was `before`. */
export function isWaitingWide(waiting: number, others: number, before: boolean): boolean {
  if (Math.abs(waiting - others) < LEAN_AT) return before;
  return waiting > others;
}
