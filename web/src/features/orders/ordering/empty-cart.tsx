import { t } from "@lingui/core/macro";
import { ButtonLink } from "~/components/button";
import { EmptyState } from "~/components/states";
import { useAccount } from "~/lib/session";
import { accountCarts } from "./cart";

/** The cart page without drinks. If an ended session has left some behind, it offers sign-in without showing them. */
export function EmptyCart({ barId, bar }: { barId: string; bar: string }) {
  const isSignedOut = useAccount() === null;
  if (isSignedOut && accountCarts(barId).some(({ lines }) => lines.length > 0))
    return (
      <EmptyState
        title={t`Your session has ended`}
        action={
          <ButtonLink look="primary" to="/sign-in" search={{ next: `/bars/${bar}/cart` }}>
            {t`Sign in and order`}
          </ButtonLink>
        }
      >
        <p>{t`Sign in again to return to your order.`}</p>
      </EmptyState>
    );
  return (
    <EmptyState
      title={t`Your order is empty`}
      action={
        <ButtonLink look="primary" to="/bars/$bar" params={{ bar }}>
          {t`Browse menu`}
        </ButtonLink>
      }
    >
      <p>{t`Tap + next to a drink to add it.`}</p>
    </EmptyState>
  );
}
