import { useQuery } from "@tanstack/react-query";
import { getOrderingRules, limitGuests, listTables, unblockCustomer, updateOrderingRules } from "~/client/sdk.gen";
import { unwrap } from "~/lib/api";
import { useRefreshingMutation } from "~/lib/refreshing-mutation";
import { changesOf } from "~/lib/save-change";

export interface Limits {
  open_drinks_max: number;
  guests_and_members_only: boolean;
  line_quantity_max: number;
  guest_quantity_max: number;
}

/** The ordering rules together with the limits for table guests, which the API keeps with the tables. */
export function useOrderingRules(bar: string) {
  return useQuery({
    queryKey: ["ordering-rules", bar],
    queryFn: async () => {
      const path = { bar };
      const [rules, { line_quantity_max, guest_quantity_max }] = await Promise.all([
        unwrap(getOrderingRules({ path })),
        unwrap(listTables({ path })),
      ]);
      return { ...rules, line_quantity_max, guest_quantity_max };
    },
  });
}

/** Sends only what differs from `before`. */
export function useSaveLimits(bar: string, before: Limits) {
  return useRefreshingMutation(
    ["ordering-rules"],
    async ({ open_drinks_max, guests_and_members_only, ...table }: Limits) => {
      const path = { bar };
      const rules = changesOf(before, { open_drinks_max, guests_and_members_only });
      if (Object.keys(changesOf(before, table)).length > 0) await unwrap(limitGuests({ path, body: table }));
      if (Object.keys(rules).length > 0) await unwrap(updateOrderingRules({ path, body: rules }));
    },
  );
}

export function useUnblockCustomer(bar: string) {
  return useRefreshingMutation(["ordering-rules"], (customer_id: string) =>
    unwrap(unblockCustomer({ path: { bar, customer_id } })),
  );
}
