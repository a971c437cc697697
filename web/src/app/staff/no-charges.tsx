import { t } from "@lingui/core/macro";
import { ButtonLink } from "~/components/button";
import { Page } from "~/components/page";
import { EmptyState } from "~/components/states";

/** Replaces a payment page at a bar where everything is free, for users who follow an old link. */
export function NoCharges({ bar, title }: { bar: string; title: string }) {
  return (
    <Page title={title} width="narrow">
      <EmptyState
        title={t`Everything here is free`}
        action={<ButtonLink look="primary" to="/work/$bar" params={{ bar }}>{t`Go to board`}</ButtonLink>}
      >
        <p>{t`To take payments, give your drinks prices and turn off party mode.`}</p>
      </EmptyState>
    </Page>
  );
}
