import { t } from "@lingui/core/macro";
import { getRouteApi, useNavigate } from "@tanstack/react-router";
import { Page } from "~/components/page";
import { SitDownForm } from "~/features/tables/sit-down-form";
import { TablesView } from "~/features/tables/tables-view";
import { useIsOwner } from "~/lib/session";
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
  return (
    <Page title={t`Welcome`} eyebrow={t`Order from your table, without an account.`} width="narrow">
      <SitDownForm
        bar={bar}
        tableId={tableId}
        code={location.hash.slice(1)}
        onDone={() => void navigate({ to: "/bars/$bar", params: { bar } })}
      />
    </Page>
  );
}
