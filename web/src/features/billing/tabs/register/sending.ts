import { t } from "@lingui/core/macro";
import type { NewSale } from "~/client/types.gen";
import { classifyFailure } from "~/lib/failure";
import { describeError, isProblem } from "~/lib/problem";
import type { Store } from "~/lib/store";
import { emptyTicket, type Ticket } from "./ticket";

/** One attempt at the ticket's sale. Without a clear response the ticket stays as it is, for the next. */
export async function sendTicket(
  store: Store<Ticket>,
  send: (sale: NewSale, key: string) => Promise<void>,
): Promise<void> {
  const ticket = store.get();
  if (ticket.sent === undefined) return;
  let next = emptyTicket(ticket.isServed);
  try {
    await send(ticket.sent, ticket.key);
  } catch (error) {
    const failure = classifyFailure(error);
    // An upgrade can take long, and the ticket keeps its key, so it is safe to hand it back.
    if (failure !== "refused" && failure !== "key_used" && !isProblem(error, "not_yet_supported")) return;
    next =
      failure === "key_used"
        ? { ...next, refusal: t`An earlier attempt at this sale was recorded. Check the receipts and tabs.` }
        : { ...ticket, sent: undefined, refusal: `${t`The sale was not recorded.`} ${describeError(error)}` };
  }
  // Another page of this browser may have finished it and begun the next.
  if (store.get().key === ticket.key) store.set(next);
}
