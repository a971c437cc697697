import { useIsFetching, useQuery, useQueryClient } from "@tanstack/react-query";
import { editOrder, getMenu, quoteOrder } from "~/client/sdk.gen";
import type { OrderEditRequest, OrderLineRequest } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { useIdempotentMutation } from "~/lib/idempotent-mutation";
import { refreshQueries } from "~/lib/refresh-queries";
import { resendThroughFailover } from "~/lib/resend";
import type { Order } from "./api";

/** Edits this version of the order. An idempotency key makes retries safe. */
export function useEditOrder({ id, version }: Order, onEdited: (edited: Order) => void) {
  const queryClient = useQueryClient();
  return useIdempotentMutation({
    mutationFn: (body: OrderEditRequest, headers) =>
      resendThroughFailover(() =>
        unwrap(editOrder({ path: { order_id: id }, headers: { ...headers, "If-Match": `"${version}"` }, body })),
      ),
    onSuccess: onEdited,
    onSettled: () => void refreshQueries(queryClient, ["board"]),
  });
}

/** Loads the label that a replacement would get now. It is never cached, because the bottles change. */
export function useReplacementLabel(bar: string, replacement: OrderLineRequest) {
  const lines = [{ ...replacement, note: "" }];
  return useQuery({
    queryKey: ["replacement-label", bar, lines],
    queryFn: () => unwrap(quoteOrder({ path: { bar }, body: { lines } })),
    select: (quote) => quote.lines[0],
    gcTime: 0,
  });
}

/** Whether a replacement's label is still loading. Staff must not confirm it before they can read it. */
export const useIsLabelLoading = () => useIsFetching({ queryKey: ["replacement-label"] }) > 0;

/** Loads the drinks that a line can be swapped for. Sold-out ones are included: the swap may free their stock. */
export function useReplacements(bar: string) {
  return useQuery({
    queryKey: ["replacements", bar],
    queryFn: async () => (await unwrap(getMenu({ path: { bar } }))).sections.flatMap(({ products }) => products),
  });
}
