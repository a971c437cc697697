import { t } from "@lingui/core/macro";
import { Trans } from "@lingui/react/macro";
import { Link } from "@tanstack/react-router";
import { Button, ButtonLink } from "~/components/button";
import { ConfirmButton } from "~/components/confirm-button";
import { Notice } from "~/components/states";
import { useAccount } from "~/lib/session";
import { useNow } from "~/lib/time";
import type { Submission } from "./cart";
import { endSubmission, resendPolicy } from "./submission";
import styles from "./cart.module.css";

interface UnresolvedOrderProps {
  barId: string;
  bar: string;
  submission: Submission;
  onTryAgain(): void;
}

/** Offers the guest's options for an order that was sent but got no response. */
export function UnresolvedOrder({ barId, bar, submission, onTryAgain }: UnresolvedOrderProps) {
  const account = useAccount();
  const now = useNow(30_000);
  const isOver = resendPolicy(submission, account?.id, now) === "never";
  return (
    <div className={styles.submit}>
      <Notice tone="warn">
        <p>
          <Trans>
            <strong>We couldn’t confirm this order.</strong> The bar may have received it.
          </Trans>
        </p>
        {isOver ? (
          <p>
            <Trans>
              This order can’t be resent. <Link to="/orders">Check your orders</Link> or ask the bar, then discard it
              here.
            </Trans>
          </p>
        ) : (
          <p>
            <Trans>
              <Link to="/orders">Check your orders</Link> first. It’s safe to try again: the order won’t be placed
              twice.
            </Trans>
          </p>
        )}
      </Notice>
      {!isOver &&
        (account === null ? (
          <ButtonLink look="primary" large wide to="/sign-in" search={{ next: `/bars/${bar}/cart` }}>
            {t`Sign in and order`}
          </ButtonLink>
        ) : (
          <Button look="primary" large wide onClick={onTryAgain}>
            {t`Try again`}
          </Button>
        ))}
      <ConfirmButton
        label={t`Discard`}
        question={t`Discard this order?`}
        answer={t`Yes, discard`}
        onConfirm={() => endSubmission(barId, submission, false)}
      >
        {t`This only removes the order from this page. If the bar received it, it will still be made unless you cancel it under Orders.`}
      </ConfirmButton>
    </div>
  );
}
