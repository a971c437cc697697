import { t } from "@lingui/core/macro";
import { Button } from "~/components/button";
import { joinNames } from "~/lib/lists";
import type { OrderNames } from "~/lib/order-names";
import { cancellationStatus, statusTexts } from "~/lib/order-status";
import type { Order } from "./api";
import styles from "./card.module.css";
import { OtherBottle } from "./other-bottle";

const LACKING_NAMED_MAX = 3;

interface ShortfallProps {
  bar: string;
  order: Order;
  names: OrderNames;
  onCancel(): void;
}

/** Names the ingredients that a ticket lacks, and offers another bottle, or to reject or cancel it. */
export function Shortfall({ bar, order, names, onCancel }: ShortfallProps) {
  const { number, status, lacks } = order;
  if (lacks === undefined) return null;
  const ingredients = joinNames(
    lacks.map(({ name }) => names.ingredient(name).text),
    LACKING_NAMED_MAX,
  );
  const exit = statusTexts(cancellationStatus(status)).button;
  return (
    <div className={styles.shortfall} data-testid="shortfall">
      <strong>{t`Not enough: ${ingredients}`}</strong>
      <OtherBottle bar={bar} order={order} />
      <Button aria-haspopup="dialog" aria-label={t`${exit} order ${number}`} onClick={onCancel}>
        {exit}
      </Button>
    </div>
  );
}
