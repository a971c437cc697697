import { t } from "@lingui/core/macro";
import type { ReactNode } from "react";
import { ListRow } from "~/components/staff/list";
import type { OrderNames } from "~/lib/order-names";
import type { Order } from "./api";
import { destinationOf } from "./destination";

interface OrderRowProps {
  order: Order;
  names: OrderNames;
  end: ReactNode;
  children: ReactNode;
}

/** An order that is off the board, in a `List`. */
export function OrderRow({ order, names, ...rest }: OrderRowProps) {
  const { number, lines } = order;
  return (
    <ListRow
      title={[t`Order ${number}`, destinationOf(order), order.customer_name].filter(Boolean).join(" · ")}
      detail={lines.map((line) => `${line.quantity} × ${names.drink(line.product_id, line.name).text}`).join(", ")}
      {...rest}
    />
  );
}
