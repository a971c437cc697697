import { getRouteApi } from "@tanstack/react-router";
import { PhoneAlerts } from "~/features/notifications/destinations/phone-alerts";
import { ShareView } from "~/features/bars/tables/share-view";
import { tellProblemsInOwnWords } from "~/features/kernel/problems/words";

tellProblemsInOwnWords();

const route = getRouteApi("/work/$bar");

export function ShareRoute() {
  return (
    <ShareView bar={route.useParams().bar}>
      <PhoneAlerts />
    </ShareView>
  );
}
