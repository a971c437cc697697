import { plural, t } from "@lingui/core/macro";
import { useState } from "react";
import { Button, ButtonLink } from "~/components/button";
import { ConfirmButton } from "~/components/confirm-button";
import { Dialog } from "~/components/dialog";
import { formatMoney } from "~/lib/money";
import type { OrderNames } from "~/lib/order-names";
import { cancellationStatus, nextStatuses, statusTexts } from "~/lib/order-status";
import { formatClock } from "~/lib/time";
import type { Move, Order } from "./api";
import { BlockCustomer } from "./block-customer";
import { CancelForm } from "./cancel-form";
import { EditForm } from "./edit-form";
import styles from "./dialogs.module.css";

interface OrderDialogProps {
  bar: string;
  order: Order;
  /** The number of the guest's earlier order, if the queue holds this one back for it. */
  follows: number | undefined;
  names: OrderNames;
  /** Opens at the form that rejects or cancels the order. */
  startsCancelling: boolean;
  onMove(move: Move): void;
  onPrint(order: Order): void;
  onClose(): void;
}

/** The less common actions on an order, with buttons large enough for wet hands. */
export function OrderDialog({
  bar,
  order,
  follows,
  names,
  startsCancelling,
  onMove,
  onPrint,
  onClose,
}: OrderDialogProps) {
  const [isCancelling, setIsCancelling] = useState(startsCancelling);
  const [isEditing, setIsEditing] = useState(false);
  const { number, status, lines } = order;
  const exit = statusTexts(cancellationStatus(status)).button;
  const drinks = lines.reduce((sum, { quantity }) => sum + quantity, 0);
  const total = formatMoney(order.total_minor, order.currency);
  const time = formatClock(order.placed_at);
  const move = (change: Move) => {
    onClose();
    onMove(change);
  };
  return (
    <Dialog title={isCancelling ? t`${exit} order ${number}?` : t`Order ${number}`} onClose={onClose}>
      {isCancelling ? (
        <CancelForm order={order} onMove={move} onClose={onClose} />
      ) : isEditing ? (
        <EditForm key={order.version} order={order} names={names} onClose={onClose} />
      ) : (
        <div className={styles.buttons}>
          <p>
            {order.total_minor === 0
              ? plural(drinks, { one: `# drink, ordered at ${time}`, other: `# drinks, ordered at ${time}` })
              : plural(drinks, {
                  one: `# drink, ${total}, ordered at ${time}`,
                  other: `# drinks, ${total}, ordered at ${time}`,
                })}
          </p>
          {follows !== undefined && (
            <p>{t`Every guest’s first order comes before anyone’s second. This one moves up when order ${follows} is ready, or you can start it now.`}</p>
          )}
          {nextStatuses(status).map((to) => {
            const step = statusTexts(to).button;
            return (
              <Button key={to} aria-label={t`${step} order ${number}`} onClick={() => move({ order, to })}>
                {step}
              </Button>
            );
          })}
          <Button onClick={() => setIsEditing(true)}>{t`Edit order`}</Button>
          <ButtonLink
            to="/work/$bar/orders/$orderId"
            params={{ bar, orderId: order.id }}
          >{t`Order details`}</ButtonLink>
          <Button
            onClick={() => {
              onClose();
              onPrint(order);
            }}
          >
            {t`Print ticket`}
          </Button>
          {status === "ready" ? (
            <ConfirmButton
              label={t`Not picked up`}
              description={t`Order ${number} was not picked up`}
              question={t`Mark order ${number} as not picked up?`}
              answer={t`Confirm no-show`}
              onConfirm={() => move({ order, to: "abandoned" })}
            >
              {t`The order is removed from the board and any unpaid amount is dropped. Its ingredients aren’t returned to stock.`}
            </ConfirmButton>
          ) : (
            <Button look="danger" aria-label={t`${exit} order ${number}`} onClick={() => setIsCancelling(true)}>
              {exit}
            </Button>
          )}
          <BlockCustomer order={order} />
        </div>
      )}
    </Dialog>
  );
}
