import { t } from "@lingui/core/macro";
import { Link } from "@tanstack/react-router";
import { useDeferredValue } from "react";
import { Icon } from "~/components/icon";
import { countInCart, useCart } from "./cart";
import styles from "./cart-bar.module.css";

/** A link to the cart that stays visible while the cart is not empty. */
export function CartBar({ barId, bar }: { barId: string; bar: string }) {
  const count = useDeferredValue(countInCart(useCart(barId))); // Deferred, so that the tapped drink updates first.
  if (count === 0) return null;
  return (
    <div className={styles.place}>
      <Link to="/bars/$bar/cart" params={{ bar }} className={styles.bar}>
        <span className={`${styles.count} number`}>{count}</span>
        <span>{t`View order`}</span>
        <Icon name="arrow" />
      </Link>
    </div>
  );
}
