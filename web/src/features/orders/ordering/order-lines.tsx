import { t } from "@lingui/core/macro";
import { BothNames } from "~/components/both-names";
import { Reduced } from "~/components/reduced";
import { describeChoices } from "~/lib/choices";
import { describeContents } from "~/lib/label";
import { formatPrice } from "~/lib/money";
import { useMenuNames } from "./menu-names";
import type { Order } from "./orders-api";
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
      {order.edits?.some(({ kind }) => kind !== "served" && kind !== "remade") && (
        <p className={styles.receiptNote}>{t`The bar changed this order.`}</p>
      )}
      {order.total_minor > 0 && (
        <p className={styles.receiptTotal}>
          <span>{t`Pay at the bar`}</span>
          <strong className="number">{formatPrice(order.total_minor, order.currency)}</strong>
        </p>
      )}
    </section>
  );
}
