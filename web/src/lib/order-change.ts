import { getOrder, type moveOrder } from "~/client/sdk.gen";
import type { OrderAnswer } from "~/client/types.gen";
import { accountStore } from "~/lib/account-store";
import { unwrap } from "~/lib/api";
import { readWithMinIndex, recordLogIndex } from "~/lib/bar-news";
import { isProblem } from "~/lib/problem";
import { resendThroughFailover } from "~/lib/resend";

type SendChange = (request: {
  path: { order_id: string };
  headers: { "If-Match": string };
}) => ReturnType<typeof moveOrder>;

/** Whether the only change since `version` is this account's step to `to`. */
function isOwnStep(order: OrderAnswer, version: number, to: OrderAnswer["status"] | null): boolean {
  const step = order.history.at(-1);
  const actorId = step?.by === "customer" ? order.customer_id : step?.actor_id;
  return order.version === version + 1 && order.status === to && actorId === accountStore.get()?.id;
}

/**
 * Sends a change of an order's status to `to`, and resends it through a failover. Returns the changed order, and makes
 * later reads of the bar include it.
 *
 * Every attempt names the version that the user saw, so at most one applies, and none over a newer change. Fails with
 * `stale_version` if someone else has changed the order.
 */
export function changeOrderStatus(
  bar: string,
  { id, version }: Pick<OrderAnswer, "id" | "version">,
  to: OrderAnswer["status"] | null,
  send: SendChange,
): Promise<OrderAnswer> {
  const path = { order_id: id };
  return resendThroughFailover(async (isResend) => {
    const call = send({ path, headers: { "If-Match": `"${version}"` } }).then((answer) => {
      recordLogIndex(bar, answer.response?.headers.get("BiteByte-Index"));
      return answer;
    });
    try {
      return await unwrap(call);
    } catch (error) {
      if (!isResend || !isProblem(error, "stale_version")) throw error;
      // An earlier attempt may have applied, and only its response was lost.
      const order = await readWithMinIndex(bar, (headers) => unwrap(getOrder({ path, headers })));
      if (isOwnStep(order, version, to)) return order;
      throw error;
    }
  });
}
