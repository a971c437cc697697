import { t } from "@lingui/core/macro";
import { describeEdited, ORDER_STATUSES, statusTexts } from "~/lib/order-status";
import type { Notification } from "./api";

/** Describes a notification in one sentence. An unknown kind from a newer node is shown by its identifier. */
export function describe({ kind, subject_name: subject, reason }: Notification): string {
  const status = ORDER_STATUSES.find((one) => kind === `order.${one}`);
  if (status !== undefined) return statusTexts(status).news(subject);
  if (kind === "order.edited") return describeEdited(subject);
  if (kind === "stock.low")
    return reason === "shortage" ? t`Not enough ${subject} for an order` : t`Low stock: ${subject}`;
  if (kind === "staff.joined") return t`${subject} joined the staff`;
  if (kind === "webhook.off") return t`The webhook for ${subject} was disabled after repeated failures`;
  return `${kind}: ${subject}`;
}
