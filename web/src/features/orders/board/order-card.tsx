import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Button } from "~/components/button";
import { Icon, type IconName } from "~/components/icon";
import type { OrderNames } from "~/lib/order-names";
import { nextStatuses, statusTexts } from "~/lib/order-status";
import { formatClock } from "~/lib/time";
import type { Move, Order } from "./api";
import { formatWait, isNew, urgencyOf, type Column, type Urgency } from "./columns";
import type { Density } from "./density";
import { destinationOf } from "./destination";
import { OrderDialog } from "./order-dialog";
import type { Recipes } from "~/lib/recipes";
import { Shortfall } from "./shortfall";
import { TicketDrinks } from "./ticket-drinks";
import type { Departed } from "./use-cancelled";
import styles from "./card.module.css";

/** The state and callbacks that all cards on the board share. */
export interface BoardContext {
  bar: string;
  arrivals: readonly string[];
  movingIds: ReadonlySet<string>;
  departed: readonly Departed[];
  /** The orders of the selected batch. */
  marked: readonly Order[];
  /** Maps each held-back order to the same guest's earlier order. See `findHeldBack`. */
  heldBack: ReadonlyMap<Order, Order>;
  density: Density;
  isHome: boolean;
  recipes: Recipes | undefined;
  names: OrderNames;
  now: number;
  onMove(move: Move): void;
  onDismiss(orderId: string): void;
  onPrint(order: Order): void;
  /** Shows how one of the order's drinks is made. */
  onRecipe(order: Order, line: number): void;
}

interface OrderCardProps {
  order: Order;
  column: Column;
  board: BoardContext;
}

/** An order's ticket, readable from two metres. Tapping its number opens the details. */
export function OrderCard({ order, column, board }: OrderCardProps) {
  const [dialog, setDialog] = useState<"details" | "cancel" | null>(null);
  const { id, number, status } = order;
  const { arrivals, marked, density, now, onMove, onPrint } = board;
  // A home bar has no Ready column, but the API can still leave an order there.
  const isMadeAtHome = board.isHome && status === "ready";
  const urgency = isMadeAtHome ? "fresh" : urgencyOf(order, now);
  const departed = board.departed.find((one) => one.order === order);
  return (
    <li
      className={`${styles.card} ${density === "roomy" ? "" : styles.compact} ${density === "tight" ? styles.tight : ""}`}
      data-testid={departed === undefined ? "board-order" : "departed-order"}
      data-cancelled={departed?.isCancelled}
      data-order-id={id}
      data-status={status}
      data-urgency={urgency}
      data-short={order.lacks !== undefined}
      data-arrival={isNew(order) && arrivals.includes(id)}
      data-marked={marked.includes(order)}
      aria-label={t`Order ${number}`}
    >
      <header className={styles.header}>
        <h3 className={`${styles.number} number`}>
          <button
            type="button"
            aria-label={t`Details for order ${number}`}
            aria-haspopup="dialog"
            data-key="o"
            onClick={() => setDialog("details")}
          >
            {number}
          </button>
        </h3>
        <div className={styles.facts}>
          <Who order={order} isHome={board.isHome} />
          <Wait urgency={urgency} time={formatWait(order, now)} />
        </div>
      </header>
      {order.expires_at !== undefined && <Expiry at={order.expires_at} now={now} />}
      {isMadeAtHome && <p className={styles.made}>{statusTexts(status).headline}</p>}
      <Round order={order} heldBack={board.heldBack} />
      <TicketDrinks order={order} board={board} />
      <Shortfall bar={board.bar} order={order} names={board.names} onCancel={() => setDialog("cancel")} />
      {departed?.isCancelled ? (
        <footer className={styles.actions}>
          <strong role="alert" className={styles.cancelled}>{t`Cancelled by the guest`}</strong>
          <Button aria-label={t`OK: order ${number} was cancelled`} onClick={() => board.onDismiss(id)}>{t`OK`}</Button>
        </footer>
      ) : (
        <Steps order={order} column={column} board={board} />
      )}
      {/* This hidden button only provides the keyboard shortcut. The visible one is in the dialog. */}
      <button type="button" hidden aria-label={t`Print ticket`} data-key="p" onClick={() => onPrint(order)} />
      {dialog !== null && (
        <OrderDialog
          bar={board.bar}
          order={order}
          follows={board.heldBack.get(order)?.number}
          names={board.names}
          startsCancelling={dialog === "cancel"}
          onMove={onMove}
          onPrint={onPrint}
          onClose={() => setDialog(null)}
        />
      )}
    </li>
  );
}

function Steps({ order, column, board: { isHome, movingIds, departed, onMove } }: OrderCardProps) {
  const { number, status } = order;
  const isMoving = movingIds.has(order.id) || departed.some((one) => one.order === order);
  const steps = isHome ? [column.next] : [column.next, ...nextStatuses(status).filter((to) => to !== column.next)];
  return (
    <footer className={styles.actions}>
      {steps.map((to) => {
        const step = isHome ? t`Done` : statusTexts(to).button;
        const isNext = to === column.next;
        return (
          <Button
            key={to}
            look={isNext ? "primary" : "secondary"}
            data-step={isNext ? to : undefined}
            aria-disabled={isMoving} // With `disabled`, the button would lose the focus.
            aria-label={isHome ? t`Done: order ${number}` : t`${step} order ${number}`}
            onClick={() => {
              if (!isMoving) onMove({ order, to });
            }}
          >
            {step}
          </Button>
        );
      })}
    </footer>
  );
}

function Who({ order, isHome }: { order: Order; isHome: boolean }) {
  const { customer_name: name, status } = order;
  const table = destinationOf(order);
  if (isHome) return <strong data-testid="who">{name || t`Account deleted`}</strong>;
  return (
    <span className={styles.who} data-testid="who">
      {table !== "" && <strong>{table}</strong>} {name === "" || name === undefined ? t`Account deleted` : name}{" "}
      {status === "accepted" && <span className={styles.accepted}>{statusTexts(status).short}</span>}
    </span>
  );
}

/** An order can outlive its deadline, because nothing expires for five minutes after a restart. */
function Expiry({ at, now }: { at: string; now: number }) {
  const time = formatClock(at);
  return <p className={styles.expiry}>{Date.parse(at) <= now ? t`About to expire` : t`Expires at ${time}`}</p>;
}

/** Names a held-back order on the earlier ticket too, because its own may be far down the column. */
function Round({ order, heldBack }: { order: Order } & Pick<BoardContext, "heldBack">) {
  const earlier = heldBack.get(order)?.number;
  const later = [...heldBack].find(([, followed]) => followed === order)?.[0].number;
  if (earlier !== undefined) return <p className={styles.round}>{t`Next round: moves up when ${earlier} is ready`}</p>;
  return later !== undefined && <p className={styles.round}>{t`Same guest: order ${later}`}</p>;
}

const SHAPES: Record<Urgency, IconName | null> = { fresh: null, waiting: "clock", late: "warning" };

/** Shows the age of the order. The icon repeats what the colour says, for people who cannot tell colours apart. */
function Wait({ urgency, time }: { urgency: Urgency; time: string }) {
  const shape = SHAPES[urgency];
  return (
    <span className={`${styles.wait} number`}>
      {shape !== null && <Icon name={shape} sizePx={18} />}
      <span>
        {urgency !== "fresh" && <span className={styles.urgency}>{t`Waiting`}</span>} <span>{time}</span>
      </span>
    </span>
  );
}
