import { t } from "@lingui/core/macro";
import { useState } from "react";
import { ringUp, undoSale } from "~/client/sdk.gen";
import { showToast } from "~/components/toasts";
import { useIsHome } from "~/lib/bar-kind";
import { useCharges } from "~/lib/charging";
import { isFinalRefusal } from "~/lib/failure";
import { useIdempotentMutation } from "~/lib/idempotent-mutation";
import { describeError } from "~/lib/problem";
import { useIsOwner } from "~/lib/session";
import { book } from "../api";
import type { Line } from "./ticket";

interface Pour {
  name: string;
  line: Line;
}

interface Poured {
  name: string;
  orderId: string;
  removeUndoStep(): void;
}

/** Confirms a pour, with its Undo. Returns a function that removes the confirmation again. */
export type AddUndoStep = (step: { text: string; undo: (() => void) | null }) => () => void;

const confirmInToast: AddUndoStep = ({ text, undo }) => {
  showToast(text, undo === null ? {} : { action: { label: t`Undo`, onPress: undo } });
  return () => {};
};

export type Pouring = ReturnType<typeof usePour>;

/** Records a free drink as served, for the host or a guest without a phone. A venue that charges uses the register. */
export function usePour(bar: string, onPoured: () => void, addUndoStep = confirmInToast) {
  const [isOwner, isHome, charges] = [useIsOwner(bar), useIsHome(bar), useCharges(bar)];
  const [last, setLast] = useState<Poured | null>(null);
  const undo = async ({ name, orderId, removeUndoStep }: Poured) => {
    const headers = { "Idempotency-Key": `undo-pour-${orderId}` };
    const body = { reason: t`Rung up by mistake` };
    try {
      await book(bar, undoSale({ path: { bar, order_id: orderId }, headers, body }));
      removeUndoStep();
      setLast((now) => (now?.orderId === orderId ? null : now));
      showToast(t`Pour undone: ${name}`);
    } catch (error) {
      if (isFinalRefusal(error)) removeUndoStep();
      showToast(describeError(error), { isBad: true });
    }
  };
  const pour = useIdempotentMutation({
    mutationFn: ({ line }: Pour, headers) =>
      book(bar, ringUp({ path: { bar }, headers, body: { lines: [line], is_on_the_house: charges === true } })),
    onSuccess: ({ order_id: orderId }, { name }) => {
      onPoured();
      const step = { text: t`Poured: ${name}`, undo: isOwner ? () => void undo(poured) : null };
      const poured: Poured = { name, orderId, removeUndoStep: addUndoStep(step) };
      setLast(poured);
    },
  });
  const send = (next: Pour) => {
    // Reuse the idempotency key of an unconfirmed request only for the same drink.
    if (JSON.stringify(next.line) !== JSON.stringify(pour.variables?.line)) pour.startOver();
    pour.mutate(next);
  };
  const advice = isFinalRefusal(pour.error) ? "" : t`Pour the same again to retry. It will count only once.`;
  return {
    send,
    undo,
    last: isOwner ? last : null,
    isAllowed: charges === false || (charges === true && isHome && isOwner),
    isPending: pour.isPending,
    failure: pour.isError ? `${describeError(pour.error)} ${advice}` : "",
  };
}
