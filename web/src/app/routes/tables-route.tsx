import { t } from "@lingui/core/macro";
import { getRouteApi, useNavigate } from "@tanstack/react-router";
import { ButtonLink } from "~/components/button";
import { Page } from "~/components/page";
import { isSeatedAt } from "~/features/tables/api";
import { SitDownForm } from "~/features/tables/sit-down-form";
import { TablesView } from "~/features/tables/tables-view";
import { useAccount, useIsOwner, useProfile } from "~/lib/session";
import { tellProblemsInOwnWords } from "~/features/problems/words";

tellProblemsInOwnWords();

const tablesRoute = getRouteApi("/work/$bar");
const tableRoute = getRouteApi("/bars/$bar/tables/$tableId");

export function TablesRoute() {
  const { bar } = tablesRoute.useParams();
  const isOwner = useIsOwner(bar);
  return (
    <Page title={t`Tables`} width="wide">
      <TablesView bar={bar} isOwner={isOwner} />
    </Page>
  );
}

/** Where the code on a table leads. */
export function TableRoute() {
  const { bar, tableId } = tableRoute.useParams();
  const navigate = useNavigate();
  const account = useAccount();
  useProfile(); // Notices a session that has ended.
  return (
    <Page title={t`Welcome`} eyebrow={t`Order from your table, without an account.`} width="narrow">
      <div className="stack">
        {/* Sitting down again would make a new guest, without the orders and the tab of this one. */}
        {account !== null && isSeatedAt(tableId, account.id) && (
          <ButtonLink look="primary" large wide to="/bars/$bar" params={{ bar }}>
            {t`Continue as ${account.display_name}`}
          </ButtonLink>
        )}
        <SitDownForm
          bar={bar}
          tableId={tableId}
          code={location.hash.slice(1)}
          onDone={() => void navigate({ to: "/bars/$bar", params: { bar } })}
        />
      </div>
    </Page>
  );
}
