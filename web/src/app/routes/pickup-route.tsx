import { getRouteApi } from "@tanstack/react-router";
import { PickupView } from "~/features/orders/pickup/pickup-view";

const route = getRouteApi("/bars/$bar/pickup");

export function PickupRoute() {
  const { bar } = route.useParams();
  return <PickupView bar={bar} />;
}
