import { useState, type ReactNode } from "react";
import type { Order } from "./api";
import { useDeviceSettings } from "./device-settings";
import { TicketPrinter } from "./ticket-printer";
import { markPrinted, usePrinted, withoutTicket } from "./tickets";

/**
 * Prints tickets one at a time: those requested manually and, if automatic printing is on, each accepted order. The
 * caller must render `printer`.
 */
export function useTickets(bar: string, orders: readonly Order[]) {
  const { paper, printsTickets } = useDeviceSettings();
  const printed = usePrinted();
  const [asked, setAsked] = useState<readonly Order[]>([]);
  const [next] = [...asked, ...(printsTickets ? withoutTicket(orders, printed) : [])];

  const finish = (order: Order) => {
    markPrinted([order]);
    setAsked((before) => before.filter(({ id }) => id !== order.id));
  };
  const printer: ReactNode = next !== undefined && (
    <TicketPrinter key={next.id} bar={bar} order={next} paper={paper} onPrinted={finish} />
  );
  return { printTicket: (order: Order) => setAsked((before) => [...before, order]), printer };
}
