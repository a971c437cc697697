import { t } from "@lingui/core/macro";
import { useEffect, useMemo, useState, type ComponentType, type ReactNode } from "react";
import type { MenuAnswer, MenuProductAnswer, SaleAnswer } from "~/client/types.gen";
import { Button } from "~/components/button";
import { Dialog, prepareDialogs } from "~/components/dialog";
import { Notice } from "~/components/states";
import { useStore } from "~/lib/store";
import { wordsOf, type MenuWords } from "~/lib/translations";
import { useWakeLock } from "~/lib/wake-lock";
import { useSending } from "./api";
import { DrinkGrid } from "./drink-grid";
import { LastSale } from "./last-sale";
import styles from "./register.module.css";
import { Tender } from "./tender";
import { changeTicket, keyOfLine, merged, ticketAt, type Line } from "./ticket";
import { TicketLine } from "./ticket-line";

export interface ChoicesProps {
  bar: string;
  drink: MenuProductAnswer;
  /** Undefined for a drink that is not on the ticket yet. */
  line?: Line | undefined;
  words: MenuWords;
  onDone(chosen: Pick<Line, "choices" | "note">): void;
}

interface RegisterViewProps {
  bar: string;
  menu: MenuAnswer;
  Choices: ComponentType<ChoicesProps>;
  /** Who is at the register. */
  staff: ReactNode;
}

/** The drinks, and beside them the current ticket with the ways to pay. */
export function RegisterView({ bar, menu, Choices, staff }: RegisterViewProps) {
  const ticket = useStore(ticketAt(bar));
  const [last, setLast] = useState<SaleAnswer | null>(null);
  const [editing, setEditing] = useState<Pick<ChoicesProps, "drink" | "line"> | null>(null);
  const isRetrying = useSending(bar, setLast);
  const words = useMemo(() => wordsOf(menu), [menu]);
  useWakeLock(true);
  useEffect(prepareDialogs, []);
  const { lines } = ticket;
  const drinks = menu.sections.flatMap(({ products }) => products);
  const add = (drink: MenuProductAnswer, chosen?: Partial<Line>) =>
    changeTicket(bar, {
      lines: merged([...lines, { product_id: drink.id, quantity: 1, choices: [], note: "", ...chosen }]),
    });
  const edit = (line: Line, change: Partial<Line>) =>
    changeTicket(bar, { lines: merged(lines.map((one) => (one === line ? { ...one, ...change } : one))) });
  return (
    <fieldset className={styles.register} disabled={ticket.sent !== undefined}>
      <DrinkGrid {...{ bar, menu, words, lines, staff }} onAdd={add} onChoose={(drink) => setEditing({ drink })} />
      <section className={styles.ticket} aria-label={t`Current sale`} data-empty={lines.length === 0 && !ticket.tab}>
        <header>
          <h2>{ticket.tab?.label ?? t`Current sale`}</h2>
          <Button look="quiet" onClick={() => changeTicket(bar, { lines: [], tab: undefined })}>{t`Clear`}</Button>
        </header>
        <div className={styles.lines}>
          {lines.map((line) => (
            <TicketLine
              key={keyOfLine(line)}
              {...{ line, words }}
              drink={drinks.find(({ id }) => id === line.product_id)}
              onQuantity={(quantity) => edit(line, { quantity })}
              onEdit={(drink) => setEditing({ drink, line })}
            />
          ))}
          <div role="status">
            {lines.length === 0 &&
              (last === null ? (
                <p className="aside">{t`Tap a drink to start a sale.`}</p>
              ) : (
                <LastSale bar={bar} sale={last} onUndone={setLast} />
              ))}
          </div>
        </div>
        {isRetrying && (
          <Notice tone="warn">{t`Reconnecting. This sale will be recorded only once, so don’t ring it up again.`}</Notice>
        )}
        <Tender key={ticket.key} bar={bar} ticket={ticket} currency={menu.bar.currency} />
      </section>
      {editing !== null && (
        <Dialog title={words.nameOf(editing.drink).text} onClose={() => setEditing(null)}>
          <Choices
            {...{ bar, words, ...editing }}
            onDone={(chosen) => {
              if (editing.line === undefined) add(editing.drink, chosen);
              else edit(editing.line, chosen);
              setEditing(null);
            }}
          />
        </Dialog>
      )}
    </fieldset>
  );
}
