import { t } from "@lingui/core/macro";
import { formatMoney } from "~/lib/money";
import styles from "./reduced.module.css";

interface ReducedProps {
  /** Of a drink, or of an order line. */
  price: { price_minor?: number; total_minor?: number; price_rule?: string; regular_price_minor?: number };
  currency: string;
  quantity?: number;
}

/** Why a price is lower than usual, and what is usual; nothing at the regular price, or if it is free. */
export function Reduced({ price, currency, quantity = 1 }: ReducedProps) {
  const { price_rule: rule, regular_price_minor: regularMinor } = price;
  if (rule === undefined || regularMinor === undefined || (price.price_minor ?? price.total_minor) === 0) return null;
  const regular = formatMoney(regularMinor * quantity, currency);
  return <span className={styles.reduced}>{t`${rule}, normally ${regular}`}</span>;
}
