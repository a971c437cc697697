import { t } from "@lingui/core/macro";
import type { ReactNode } from "react";
import { ButtonLink } from "~/components/button";
import { EmptyState } from "~/components/states";
import { useIsOwner } from "~/lib/session";

/** Shows `children` to the bar's owners, and tells other staff to ask an owner. */
export function OwnersOnly({ bar, children }: { bar: string; children: ReactNode }) {
  if (useIsOwner(bar)) return children;
  return (
    <EmptyState
      title={t`Owners only`}
      action={
        <ButtonLink look="primary" to="/work/$bar" params={{ bar }}>
          {t`Go to board`}
        </ButtonLink>
      }
    >
      <p>{t`Ask an owner to do this, or to make you an owner. Owners are listed on the Staff page.`}</p>
    </EmptyState>
  );
}
