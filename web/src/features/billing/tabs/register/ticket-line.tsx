import { t } from "@lingui/core/macro";
import { useEffect, useRef } from "react";
import type { MenuProductAnswer } from "~/client/types.gen";
import { Stepper } from "~/components/stepper";
import { asChosen, describeChoices, priceOf } from "~/lib/choices";
import { formatMoney } from "~/lib/money";
import { describeOffHours } from "~/lib/serving-hours";
import type { MenuTranslator } from "~/lib/translations";
import { joinParts } from "../words";
import styles from "./register.module.css";
import { QUANTITY_MAX, type Line } from "./ticket";

interface TicketLineProps {
  line: Line;
  /** Undefined if the drink is no longer on the menu. */
  drink: MenuProductAnswer | undefined;
  words: MenuTranslator;
  onQuantity(quantity: number): void;
  onEdit(drink: MenuProductAnswer): void;
}

export function TicketLine({ line, drink, words, onQuantity, onEdit }: TicketLineProps) {
  const row = useRef<HTMLDivElement>(null);
  // Scroll a new line into view. `scrollIntoView` would also move the grid.
  useEffect(() => void row.current?.parentElement?.scrollBy(0, row.current.offsetTop), []);
  const name = drink === undefined ? t`No longer on the menu` : words.nameOf(drink).text;
  const price =
    drink !== undefined && formatMoney(priceOf(drink, line.choices).price_minor * line.quantity, drink.currency);
  return (
    <div ref={row} className={styles.line} data-testid="ticket-line">
      <button type="button" aria-haspopup="dialog" disabled={!drink?.available} onClick={() => drink && onEdit(drink)}>
        <strong>{name}</strong>
        <small>
          {joinParts(
            price,
            drink?.available === false && (describeOffHours(drink) ?? t`Unavailable`),
            describeChoices(asChosen(drink, line.choices), words),
            line.note,
          )}
        </small>
      </button>
      <Stepper label={name} value={line.quantity} min={0} max={QUANTITY_MAX} onChange={onQuantity} />
    </div>
  );
}
