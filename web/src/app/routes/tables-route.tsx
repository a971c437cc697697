import { getRouteApi } from "@tanstack/react-router";
import { TablesView } from "~/features/bars/tables/tables-view";
import { useIsOwner } from "~/lib/session";
import { tellProblemsInOwnWords } from "~/features/kernel/problems/words";

tellProblemsInOwnWords();

const tablesRoute = getRouteApi("/work/$bar");

export function TablesRoute() {
  const { bar } = tablesRoute.useParams();
  const isOwner = useIsOwner(bar);
  return <TablesView bar={bar} isOwner={isOwner} />;
}
