import { t } from "@lingui/core/macro";
import { Link, useMatchRoute, useNavigate } from "@tanstack/react-router";
import { useEffect } from "react";
import { Icon } from "~/components/icon";
import { showToast } from "~/components/toasts";
import { useAccount } from "~/lib/session";
import { markAwaited } from "./awaited-orders";
import { accountCarts, useCart } from "./cart";
import { usePlaceOrder } from "./place-order";
import { waitingBar, type WaitingBar } from "./waiting-bar";
import { useWaitingOrder } from "./waiting-order";
import styles from "./waiting-strip.module.css";

/** Shows a banner for an order queued offline, and sends it. The cart page does both itself, so it has no banner. */
export function WaitingStrip(waiting: WaitingBar) {
  const isAtCart = useMatchRoute()({ to: "/bars/$bar/cart" }) !== false;
  return isAtCart ? null : <Strip {...waiting} />;
}

function Strip({ barId, bar }: WaitingBar) {
  const { submission } = useCart(barId);
  const { waiting, doubt } = useWaitingOrder(barId);
  const { sending, placed } = usePlaceOrder(barId);
  const navigate = useNavigate();
  const needsSignIn = useAccount() === null && accountCarts(barId).some((cart) => cart.submission?.isWaiting);
  const isOver = submission === null && sending === null && !needsSignIn;
  useEffect(() => {
    if (placed === undefined) return;
    const { id: orderId, number } = placed;
    markAwaited(orderId, true);
    showToast(t`Order ${number} placed.`, {
      action: { label: t`Track order`, onPress: () => void navigate({ to: "/orders/$orderId", params: { orderId } }) },
    });
  }, [placed, navigate]);
  useEffect(() => {
    if (isOver) waitingBar.set(null);
  }, [isOver]);
  return (
    <div role="status">
      {(waiting !== null || needsSignIn) && (
        <Link to="/bars/$bar/cart" params={{ bar }} className={styles.strip} data-testid="waiting-strip">
          {doubt === null && !needsSignIn
            ? t`Your order is waiting for a connection`
            : t`Your order hasn’t been sent. Tap to review`}
          <Icon name="arrow" />
        </Link>
      )}
    </div>
  );
}
