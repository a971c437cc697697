import { t } from "@lingui/core/macro";
import { BothNames } from "~/components/both-names";
import { Reduced } from "~/components/reduced";
import { describeChoices } from "~/lib/choices";
import { describeContents } from "~/lib/label";
import { formatPrice } from "~/lib/money";
import { useMenuNames } from "./menu-names";
import { usePayment, type Order, type Payment } from "./orders-api";
import { describeSubstitutions } from "~/lib/substitutions";
import styles from "./tracking.module.css";

function Served({ served }: { served: number }) {
  return <strong className={styles.receiptNote}>{t`${served} served`}</strong>;
}

/** Lists an order's drinks at the prices that applied when it was placed. */
export function OrderLines({ order }: { order: Order }) {
  const names = useMenuNames(order.bar_id);
  return (
    <section aria-label={t`Order summary`} className={styles.receipt}>
      <ul>
        {order.lines.map((line, index) => (
          <li key={index} className={styles.receiptLine}>
            <span className="number">{line.quantity} ×</span>
            <span className={styles.receiptName}>
              <BothNames name={names.drink(line.product_id, line.name)} />
              {line.choices !== undefined && (
                <span className={styles.receiptNote}>{describeChoices(line.choices, names)}</span>
              )}
              {line.served_quantity !== undefined && <Served served={line.served_quantity} />}
              <Reduced price={line} currency={order.currency} quantity={line.quantity} />
              {line.substitutions !== undefined && (
                <em className={styles.receiptNote}>
                  {describeSubstitutions(line.substitutions, line.quantity, names)}
                </em>
              )}
              <span className={styles.receiptNote}>{order.lacksLabels ? "…" : describeContents(line.label)}</span>
              {line.note !== undefined && line.note !== "" && <em className={styles.receiptNote}>{line.note}</em>}
            </span>
            <span className="number">{formatPrice(line.total_minor, order.currency)}</span>
          </li>
        ))}
      </ul>
      <PaymentRow order={order} />
    </section>
  );
}

function namePayment({ state }: Payment): string {
  return {
    due: t`Pay at the bar`,
    paid: t`Paid`,
    refund_due: t`Refund due`,
    credited: t`Credited to your tab`,
    nothing_due: t`Nothing to pay`,
  }[state];
}

/** Says what is due, paid or owed back. While that is unknown, it gives only the order's total. */
function PaymentRow({ order }: { order: Order }) {
  const payment = usePayment(order);
  const minor = payment?.amount_minor ?? order.total_minor;
  if (order.total_minor === 0 && minor === 0) return null;
  return (
    <p className={styles.receiptTotal} data-testid="order-payment">
      <span>{payment === undefined ? t`Total` : namePayment(payment)}</span>{" "}
      <strong className="number">{formatPrice(minor, order.currency)}</strong>
    </p>
  );
}
