import { t } from "@lingui/core/macro";
import { useEffect, useRef } from "react";
import { createPortal } from "react-dom";
import { describeChoices } from "~/lib/choices";
import { useBar } from "~/lib/bar";
import { describeContents } from "~/lib/label";
import { describeSubstitutions } from "~/lib/substitutions";
import { formatClock } from "~/lib/time";
import type { Order } from "./api";
import { describeBottles } from "./bottles";
import { destinationOf } from "./destination";
import type { PaperWidth } from "./device-settings";
import { useRecipes } from "~/lib/recipes";
import { describeServing } from "./serving";
import styles from "./ticket.module.css";

const PX_PER_MM = 96 / 25.4;
const CUT_MM = 8; // The margin between the last line and the printer's cutter.
const PRINT_MS_MAX = 60_000; // A timeout for browsers that never report the end of printing.

interface TicketPrinterProps {
  bar: string;
  order: Order;
  paper: PaperWidth;
  onPrinted(order: Order): void;
}

/** Prints an order's ticket through the browser each time it is mounted. The page is as long as the ticket. */
export function TicketPrinter({ bar, order, paper, onPrinted }: TicketPrinterProps) {
  const ticket = useRef<HTMLDivElement>(null);
  const finish = useRef(() => onPrinted(order));
  const barName = useBar(bar).data?.name ?? "";
  const recipes = useRecipes(bar).data;
  const servings = order.lines.map((line) => describeServing(line, recipes));
  useEffect(() => {
    finish.current = () => onPrinted(order);
  });

  useEffect(() => {
    const heightMm = Math.ceil((ticket.current?.offsetHeight ?? 0) / PX_PER_MM) + CUT_MM;
    // The Content Security Policy forbids inline styles, so this uses a constructed style sheet.
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(`@page { size: ${paper}mm ${heightMm}mm; margin: 0 }`);
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
    const onEnd = () => finish.current();
    addEventListener("afterprint", onEnd);
    const start = setTimeout(() => print());
    const end = setTimeout(onEnd, PRINT_MS_MAX);
    return () => {
      clearTimeout(start);
      clearTimeout(end);
      removeEventListener("afterprint", onEnd);
      document.adoptedStyleSheets = document.adoptedStyleSheets.filter((other) => other !== sheet);
    };
  }, [paper]);

  return createPortal(
    <div ref={ticket} className={styles.ticket} data-paper={paper} data-testid="ticket" aria-hidden="true">
      <p className={styles.bar}>{barName}</p>
      <p className={styles.number}>{order.number}</p>
      <p className={styles.who}>{[destinationOf(order), order.customer_name].filter(Boolean).join(" · ")}</p>
      <ul>
        {order.lines.map(({ name, note, quantity, substitutions, bottles, choices, label, no_substitutes }, index) => (
          <li key={index}>
            <strong>{t`${quantity} × ${name}`}</strong>
            {choices !== undefined && <span>{describeChoices(choices)}</span>}
            {substitutions !== undefined && substitutions.length > 0 && (
              <span>{describeSubstitutions(substitutions, quantity)}</span>
            )}
            {bottles !== undefined && <span>{describeBottles(bottles)}</span>}
            {no_substitutes && <span>{t`No substitutes`}</span>}
            {note !== "" && <span>{note}</span>}
            {servings[index] !== "" && <small>{servings[index]}</small>}
            <small>{describeContents(label)}</small>
          </li>
        ))}
      </ul>
      <p className={styles.time}>{formatClock(order.placed_at)}</p>
    </div>,
    document.body,
  );
}
