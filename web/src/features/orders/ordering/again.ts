import { t } from "@lingui/core/macro";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { useNavigate } from "@tanstack/react-router";
import { showToast } from "~/components/toasts";
import type { MenuAnswer } from "~/client/types.gen";
import { isOffered, withChoices } from "~/lib/choices";
import { localized } from "~/lib/formats";
import { describeError } from "~/lib/problem";
import { addToCart } from "./cart";
import { menuOfBar } from "~/lib/seen-menu";
import { namesOnMenu } from "./menu-names";
import type { Order } from "./orders-api";

const list = localized((locale) => new Intl.ListFormat(locale, { type: "conjunction" }));

const wantedIn = ({ choices }: Order["lines"][number]) =>
  choices?.map(({ group, options }) => ({ group, options: options.map(({ name }) => name) }));

/** Splits an order into the lines that are available now and the names of the unavailable drinks. */
export function splitByAvailability({ lines }: Pick<Order, "lines">, menu: MenuAnswer) {
  const names = namesOnMenu(menu);
  const drinks = new Map(menu.sections.flatMap(({ products }) => products).map((drink) => [drink.id, drink]));
  const offered = lines.filter((line) => {
    const drink = drinks.get(line.product_id);
    return drink?.available === true && isOffered(drink, wantedIn(line));
  });
  const missing = lines
    .filter((line) => !offered.includes(line))
    .map(({ product_id: id, name, choices }) => withChoices(names.drink(id, name).text, choices, names));
  return { offered, missing: [...new Set(missing)] };
}

/**
 * Adds a past order's drinks to the cart, and reports those that are unavailable. It does not place the order, because
 * prices may have changed.
 */
export function useOrderAgain() {
  const queryClient = useQueryClient();
  const navigate = useNavigate();
  return useMutation({
    mutationFn: async (order: Order) => {
      const menu = await queryClient.fetchQuery({ ...menuOfBar(order.bar_id), staleTime: 0 });
      return { order, slug: menu.bar.slug, ...splitByAvailability(order, menu) };
    },
    onSuccess: ({ order, slug, offered, missing }) => {
      const names = list().format(missing);
      if (offered.length === 0) return showToast(t`Currently unavailable: ${names}`, { isBad: true });
      for (const line of offered) {
        const { product_id: productId, name, quantity, note } = line;
        addToCart(order.bar_id, { productId, name, quantity, note, choices: wantedIn(line) });
      }
      if (missing.length > 0) showToast(t`Added to your order, except for these unavailable drinks: ${names}`);
      return void navigate({ to: "/bars/$bar/cart", params: { bar: slug } });
    },
    onError: (error) => showToast(describeError(error), { isBad: true }),
  });
}
