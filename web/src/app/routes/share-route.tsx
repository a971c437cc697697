import { getRouteApi } from "@tanstack/react-router";
import { PhoneAlerts } from "~/features/notifications/phone-alerts";
import { ShareView } from "~/features/tables/share-view";
import { tellProblemsInOwnWords } from "~/features/problems/words";

tellProblemsInOwnWords();

const route = getRouteApi("/work/$bar");

export function ShareRoute() {
  return (
    <ShareView bar={route.useParams().bar}>
      <PhoneAlerts />
    </ShareView>
  );
}
