import { t } from "@lingui/core/macro";
import { useMatches } from "@tanstack/react-router";
import type { ReactNode } from "react";
import { ButtonLink } from "~/components/button";
import { Page } from "~/components/page";
import { useIsOwner } from "~/lib/session";

/** Shows `children`, unless the route is for owners and the user is none. */
export function OwnersOnly({ bar, children }: { bar: string; children: ReactNode }) {
  const isForOwners = useMatches({ select: (matches) => matches.some(({ staticData }) => staticData.isForOwners) });
  if (useIsOwner(bar) || !isForOwners) return children;
  return (
    <Page title={t`Owners only`} width="narrow">
      <div className="stack">
        <p>{t`Ask an owner to do this, or to make you an owner. Owners are listed on the Staff page.`}</p>
        <ButtonLink look="primary" to="/work/$bar" params={{ bar }}>{t`Go to board`}</ButtonLink>
      </div>
    </Page>
  );
}
