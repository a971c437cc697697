import { t } from "@lingui/core/macro";
import type { NewSale } from "~/client/types.gen";
import { classifyFailure } from "~/lib/failure";
import { describeError, isProblem } from "~/lib/problem";
import type { Store } from "~/lib/store";
import { emptyTicket, type Ticket } from "./ticket";

/** Sends the ticket's sale once. Without a definite response, the ticket stays locked for a retry. */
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
    // `not_yet_supported` can last for a whole upgrade. Unlocking the ticket is safe, because it keeps its key.
    if (failure !== "refused" && failure !== "key_used" && !isProblem(error, "not_yet_supported")) return;
    next =
      failure === "key_used"
        ? { ...next, refusal: t`An earlier attempt at this sale was recorded. Check the receipts and tabs.` }
        : { ...ticket, sent: undefined, refusal: `${t`The sale was not recorded.`} ${describeError(error)}` };
  }
  // Another browser tab may have finished this ticket and started the next.
  if (store.get().key === ticket.key) store.set(next);
}
