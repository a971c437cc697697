import { t } from "@lingui/core/macro";
import { formatMoney } from "~/lib/money";
import styles from "./reduced.module.css";

interface ReducedProps {
  /** The price of a drink or an order line. */
  price: { price_minor?: number; total_minor?: number; price_rule?: string; regular_price_minor?: number };
  currency: string;
  quantity?: number;
  /** Shows only the regular price, struck through, for use in lists. Screen readers still hear the reason. */
  isBrief?: boolean;
}

/** Shows a discount's name and the regular price. Renders nothing if there is no discount or the drink is free. */
export function Reduced({ price, currency, quantity = 1, isBrief = false }: ReducedProps) {
  const { price_rule: rule, regular_price_minor: regularMinor } = price;
  if (rule === undefined || regularMinor === undefined || (price.price_minor ?? price.total_minor) === 0) return null;
  const regular = formatMoney(regularMinor * quantity, currency);
  const reason = t`${rule}, normally ${regular}`;
  if (!isBrief) return <span className={styles.reduced}>{reason}</span>;
  return (
    <span className={styles.regular}>
      <s className="number" aria-hidden="true">
        {regular}
      </s>
      <span className="visually-hidden">{reason}</span>
    </span>
  );
}
