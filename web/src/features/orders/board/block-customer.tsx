import { t } from "@lingui/core/macro";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { blockCustomer } from "~/client/sdk.gen";
import { ConfirmButton } from "~/components/confirm-button";
import { showFailure } from "~/components/staff/failure-toast";
import { unwrap } from "~/lib/api";
import { useBar } from "~/lib/bar";
import { useAccount, useIsOwner } from "~/lib/session";
import type { Order } from "./api";

/**
 * Lets a venue's owner block a customer. Blocking a guest on the tables page also changes the table's code.
 */
export function BlockCustomer({ order }: { order: Order }) {
  const { bar_id: bar, customer_id, customer_name: name } = order;
  const isOwner = useIsOwner(bar);
  const isVenue = useBar(bar).data?.kind === "venue";
  const isOwnOrder = useAccount()?.id === customer_id;
  const queryClient = useQueryClient();
  const block = useMutation({
    mutationFn: () => unwrap(blockCustomer({ path: { bar, customer_id } })),
    onSuccess: () => queryClient.invalidateQueries({ queryKey: ["ordering-rules"] }),
    onError: showFailure,
  });
  if (!isVenue || !isOwner || isOwnOrder || !name) return null;
  if (block.isSuccess) return <p role="status">{t`${name} can no longer order here.`}</p>;
  return (
    <ConfirmButton
      label={t`Block customer`}
      look="quiet"
      question={t`Block ${name}?`}
      answer={t`Block`}
      onConfirm={() => block.mutate()}
    >
      {t`They won’t be able to order until you unblock them in the bar settings. Their open orders stay on the board.`}
    </ConfirmButton>
  );
}
