import { t } from "@lingui/core/macro";
import { useLocation } from "@tanstack/react-router";
import { ButtonLink } from "~/components/button";
import { Page } from "~/components/page";
import { Redirect } from "~/components/redirect";
import { EmptyState } from "~/components/states";
import { hasJoinedTable } from "./seating";

/** Replaces a guest's page once the session has ended. A table guest has no password, so sign-in is only offered. */
export function VisitEnded() {
  const search = { next: useLocation().pathname };
  if (!hasJoinedTable()) return <Redirect to="/sign-in" search={search} />;
  return (
    <Page title={t`Your orders`} width="narrow">
      <EmptyState
        title={t`Your session has ended`}
        action={<ButtonLink look="quiet" to="/sign-in" search={search}>{t`I have an account`}</ButtonLink>}
      >
        <p>{t`Ask at the bar about your orders. To order again, scan the QR code.`}</p>
      </EmptyState>
    </Page>
  );
}
