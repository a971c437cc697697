import type { MenuAnswer, MenuProductAnswer, OfferedGroupAnswer } from "~/client/types.gen";

/** The limits on ordering a drink: its availability, remaining servings and sold-out options. */
export interface Limits {
  available?: false;
  outside_hours?: true;
  servings_left?: number;
  needs_choice?: true;
  /** Pairs of group index and option index. */
  sold_out_options?: [number, number][];
}

const PLENTY = 100; // The most that one line can order. The stream does not count beyond it.

function limit(drink: MenuProductAnswer, limits: Limits = {}): MenuProductAnswer {
  const { choices, servings_left: before } = drink;
  const limitGroup = (group: OfferedGroupAnswer, at: number) => ({
    ...group,
    options: group.options.map((option, n) => ({
      ...option,
      available: limits.sold_out_options?.some((out) => out[0] === at && out[1] === n) !== true,
    })),
  });
  return {
    ...drink,
    available: limits.available ?? true,
    outside_hours: limits.outside_hours,
    servings_left: limits.servings_left ?? ((before ?? 0) < PLENTY ? null : before),
    ...(choices && {
      choices: {
        ...choices,
        needs_choice: limits.needs_choice ?? false,
        groups: choices.groups.map(limitGroup),
      },
    }),
  };
}

/** The menu with the availability that the `menu` topic gives for its edition. */
export function withLimits(menu: MenuAnswer, items: Record<string, unknown>): MenuAnswer {
  return {
    ...menu,
    sections: menu.sections.map((section) => ({
      ...section,
      products: section.products.map((drink) => limit(drink, items[drink.id] as Limits | undefined)),
    })),
  };
}
