import type { RouterHistory } from "@tanstack/react-router";
import { addToCart, cartOf, parseLines, type CartLine } from "~/features/orders/ordering/cart";
import { ALLERGENS } from "~/lib/allergens";
import { storedNames } from "~/lib/storage";
import { lastDiet, lastScan, rememberDiet, rememberScan, type Diet, type Scan } from "~/lib/visit";

/** Takes a visitor's table, cart and dietary filters along to another member, whose origin has its own storage. They
 * travel in the URL's fragment, which the browser sends to no server. */

const FRAGMENT = "#visit=";
const ORDERING_PAGE = /^(\/bars\/[\w-]+)(?:(\/cart)|\/tables\/[\w-]+)?\/?$/;
const CART = "cart.";

interface Visit {
  scan: Scan | null;
  diet: Diet;
  /** The lines of each bar's cart, by the bar's id. */
  carts: Record<string, readonly CartLine[]>;
}

/** Returns the path under which another member continues the visitor's page. */
export function linkWithVisit({ pathname, search, hash }: Pick<Location, "pathname" | "search" | "hash">): string {
  const [, menu, cart = ""] = ORDERING_PAGE.exec(pathname) ?? [];
  if (menu === undefined) return pathname + search + hash;
  const barIds = storedNames(CART).flatMap((name) => (name.includes("@") ? [] : name.slice(CART.length)));
  const carts = Object.fromEntries(barIds.map((barId) => [barId, cartOf(barId).get().lines]));
  const visit: Visit = { scan: lastScan.get(), diet: lastDiet.get(), carts };
  // A table's link is not kept, because its fragment is the table's code.
  return menu + cart + FRAGMENT + encodeURIComponent(JSON.stringify(visit));
}

const isText = (value: unknown) => typeof value === "string";

/** Anybody can write such a link, so it may only do what a visitor could: scan a table, add drinks and add filters. */
function adopt({ scan, diet, carts }: Visit): void {
  if (scan !== null && [scan.barId, scan.bar, scan.tableId, scan.code].every(isText))
    rememberScan({ ...scan, atMs: Date.now() });
  const known = lastDiet.get();
  rememberDiet({
    without: ALLERGENS.filter((allergen) => known.without.includes(allergen) || diet.without.includes(allergen)),
    isAlcoholFree: known.isAlcoholFree || diet.isAlcoholFree === true,
  });
  for (const [barId, lines] of Object.entries(carts)) {
    if (barId.includes("@") || cartOf(barId).get().lines.length > 0) continue;
    for (const line of parseLines(lines) ?? []) {
      const hasSoundChoices = (line.choices ?? []).every(
        ({ group, options }) => isText(group) && options.every(isText),
      );
      if (line.quantity > 0 && hasSoundChoices) addToCart(barId, line);
    }
  }
}

/** Continues the visit that the page's URL carries, if any, and removes it from the URL so that it counts once. */
export function resumeCarriedVisit(history: RouterHistory): void {
  const { pathname, hash } = history.location;
  if (!hash.startsWith(FRAGMENT)) return;
  history.replace(pathname);
  try {
    adopt(JSON.parse(decodeURIComponent(hash.slice(FRAGMENT.length))) as Visit);
  } catch {
    // The link is damaged. The guest gets the plain menu.
  }
}
