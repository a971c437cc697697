import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Dialog } from "~/components/dialog";
import { Select } from "~/components/field";
import { ErrorState, Skeleton } from "~/components/states";
import type { OrderNames } from "~/lib/order-names";
import type { Order } from "./api";
import { EditForm } from "./edit-form";
import { useHandedOver } from "./edits-api";
import { nameAction } from "./line-edits";
import styles from "./dialogs.module.css";

interface RemakeProps {
  bar: string;
  names: OrderNames;
  onClose(): void;
}

/** Remakes a drink of a completed order, for example after a spill. */
export function RemakeDialog({ bar, names, onClose }: RemakeProps) {
  const { data: orders, error, isPending, refetch } = useHandedOver(bar);
  const [id, setId] = useState("");
  const order = orders?.find((one) => one.id === id) ?? orders?.[0];
  const describe = ({ number, lines }: Order) =>
    `${number} · ${lines.map((line) => names.drink(line.product_id, line.name).text).join(", ")}`;
  return (
    <Dialog title={nameAction("remake")} onClose={onClose}>
      {isPending && <Skeleton rows={2} label={t`Loading board`} />}
      {error !== null && <ErrorState error={error} onRetry={() => void refetch()} />}
      {orders?.length === 0 && <p>{t`No order has been handed over yet.`}</p>}
      {orders !== undefined && order !== undefined && (
        <div className={styles.form}>
          <Select
            label={t`Completed order`}
            value={order.id}
            options={orders.map((one) => [one.id, describe(one)])}
            onChange={setId}
          />
          <EditForm key={`${order.id} ${order.version}`} order={order} names={names} onClose={onClose} />
        </div>
      )}
    </Dialog>
  );
}
