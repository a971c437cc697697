import { t } from "@lingui/core/macro";
import { Trans } from "@lingui/react/macro";
import { getRouteApi } from "@tanstack/react-router";
import { OwnersOnly } from "~/app/owners-only";
import { ButtonLink } from "~/components/button";
import { CopyButton } from "~/components/copy-button";
import { Page } from "~/components/page";
import { FirstCode } from "~/features/tables/first-code";
import { tellProblemsInOwnWords } from "~/features/problems/words";

tellProblemsInOwnWords();

const route = getRouteApi("/work/$bar");

/** The menu is there: how guests get to it, and where their orders arrive. */
export function OpenRoute() {
  const { bar } = route.useParams();
  const address = `${location.host}/bars/${bar}`;
  return (
    <Page title={t`Your bar is open`} width="narrow">
      <OwnersOnly bar={bar}>
        <div className="stack">
          <p>{t`Guests can order now. They scan a code with their phone and type their name; no account, no app.`}</p>
          <FirstCode bar={bar} />
          <p>
            <Trans>
              Or send them the menu: <a href={`/bars/${encodeURIComponent(bar)}`}>{address}</a>
            </Trans>
          </p>
          <div>
            <CopyButton text={`${location.origin}/bars/${bar}`} label={t`Copy address`} done={t`Address copied.`} />
          </div>
          <p>{t`Their orders arrive on your board by themselves.`}</p>
          <ButtonLink large wide to="/work/$bar" params={{ bar }}>
            {t`To the board`}
          </ButtonLink>
        </div>
      </OwnersOnly>
    </Page>
  );
}
