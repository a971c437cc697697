import { PhoneAlerts } from "~/features/notifications/destinations/phone-alerts";
import { ShareView } from "~/features/bars/tables/share-view";

export function ShareRoute({ bar }: { bar: string }) {
  return (
    <ShareView bar={bar}>
      <PhoneAlerts />
    </ShareView>
  );
}
