import { t } from "@lingui/core/macro";
import { getRouteApi } from "@tanstack/react-router";
import { OwnersOnly } from "~/app/owners-only";
import { ButtonLink } from "~/components/button";
import { Page } from "~/components/page";
import { FirstCode } from "~/features/tables/first-code";
import { tellProblemsInOwnWords } from "~/features/problems/words";

tellProblemsInOwnWords();

const route = getRouteApi("/work/$bar");

/** The menu is there: how guests get to it, and where their orders arrive. */
export function OpenRoute() {
  const { bar } = route.useParams();
  return (
    <Page title={t`Your bar is open`} width="narrow">
      <OwnersOnly bar={bar}>
        <div className="stack">
          <p>{t`Guests can now order by scanning a QR code and entering their name. They don’t need an account or an app.`}</p>
          <FirstCode bar={bar} />
          <p>{t`New orders appear on your board automatically.`}</p>
          <ButtonLink large wide to="/work/$bar" params={{ bar }}>
            {t`Go to board`}
          </ButtonLink>
        </div>
      </OwnersOnly>
    </Page>
  );
}
