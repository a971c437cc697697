import { destinationOf } from "~/features/orders/board/destination";
import { EditForm } from "~/features/orders/board/edit-form";
import { OrderHistory } from "~/features/orders/history/order-history";

export function HistoryRoute({ bar }: { bar: string }) {
  return <OrderHistory bar={bar} destinationOf={destinationOf} RemakeForm={EditForm} />;
}
