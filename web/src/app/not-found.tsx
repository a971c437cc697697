import { t } from "@lingui/core/macro";
import { ButtonLink } from "~/components/button";
import { Page } from "~/components/page";
import { EmptyState } from "~/components/states";

export function NotFound() {
  return (
    <Page title={t`Page not found`}>
      <EmptyState
        title={t`This glass is empty`}
        action={
          <ButtonLink look="primary" to="/">
            {t`Go to menu`}
          </ButtonLink>
        }
      >
        <p>{t`Check the link and try again.`}</p>
      </EmptyState>
    </Page>
  );
}
