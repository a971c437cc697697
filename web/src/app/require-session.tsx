import { t } from "@lingui/core/macro";
import { useLocation } from "@tanstack/react-router";
import type { ReactNode } from "react";
import { ButtonLink } from "~/components/button";
import { Page } from "~/components/page";
import { Redirect } from "~/components/redirect";
import { EmptyState } from "~/components/states";
import type { Account } from "~/lib/account-store";
import { useAccount } from "~/lib/session";

interface RequireSessionProps {
  /** Restricts the page to accounts with this role. */
  only?: Account["role"];
  /** Replaces the redirect to sign-in. */
  signedOut?: ReactNode;
  children(account: Account): ReactNode;
}

/** Shows `children` to a signed-in user. Anyone else is redirected to sign-in, and returns here afterwards. */
export function RequireSession({ only, signedOut, children }: RequireSessionProps) {
  const account = useAccount();
  const { pathname } = useLocation();
  if (account === null) return signedOut ?? <Redirect to="/sign-in" search={{ next: pathname }} />;
  if (only !== undefined && account.role !== only) {
    return (
      <Page title={t`Staff only`}>
        <EmptyState
          title={t`This side of the bar is for staff`}
          action={
            <div className="stack">
              <ButtonLink look="primary" to="/sign-in" search={{ next: pathname }}>
                {t`Sign in as staff`}
              </ButtonLink>
              <ButtonLink to="/">{t`Back to menu`}</ButtonLink>
            </div>
          }
        >
          <p>{t`You’re signed in as a guest. To work at a bar, sign in with a staff account or create one.`}</p>
        </EmptyState>
      </Page>
    );
  }
  return children(account);
}
