import { getRouteApi } from "@tanstack/react-router";
import { destinationOf } from "~/features/orders/board/destination";
import { EditForm } from "~/features/orders/board/edit-form";
import { OrderHistory } from "~/features/orders/history/order-history";

const route = getRouteApi("/work/$bar");

export function HistoryRoute() {
  const { bar } = route.useParams();
  return <OrderHistory bar={bar} destinationOf={destinationOf} RemakeForm={EditForm} />;
}
