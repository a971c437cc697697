import { t } from "@lingui/core/macro";
import { ORDER_STATES } from "~/client/order-states.gen";
import type { LineEditRequest, OrderAnswer, OrderLineAnswer as Line } from "~/client/types.gen";
import { hasEnded } from "~/lib/order-status";

export type Action = LineEditRequest["action"];

const QUANTITY_MAX = 100;

/** How many of the line's drinks the guest is still waiting for. */
export const unservedOf = ({ quantity, served_quantity: served = 0 }: Line) => quantity - served;

/** The line for scaling its recipe; one drink if all are served, for a remake. */
export const stillToMake = (line: Line): Line => ({ ...line, quantity: Math.max(1, unservedOf(line)) });

/** What can be done with the line, the usual thing first. Nothing can be added to a ready order. */
export function actionsFor(line: Line, status: OrderAnswer["status"]): [Action, ...Action[]] {
  if (hasEnded(status)) return ["remake"];
  const isReady = ORDER_STATES[status].phase === "ready";
  if (unservedOf(line) === 0) return isReady ? ["remake"] : ["remake", "set_quantity"];
  return isReady ? ["serve", "void", "remake"] : ["set_quantity", "void", "swap", "serve", "remake"];
}

/** The numbers that the action takes, and the one that it starts with. */
export function rangeOf(action: Action, line: Line): { min: number; max: number; start: number } {
  if (action === "set_quantity") return { min: line.served_quantity ?? 1, max: QUANTITY_MAX, start: line.quantity };
  return { min: 1, max: action === "remake" ? line.quantity : unservedOf(line), start: 1 };
}

export function nameAction(action: Action): string {
  return {
    set_quantity: t`Change quantity`,
    void: t({ message: "Void", context: "order edit" }),
    swap: t({ message: "Swap", context: "order edit" }),
    serve: t({ message: "Serve", context: "order edit" }),
    remake: t({ message: "Remake", context: "order edit" }),
  }[action];
}

/** For the button that does it; `drinks` is like "2 × Negroni". */
export function describeEdit(action: Action, drinks: string): string {
  return {
    set_quantity: t`Change to ${drinks}`,
    void: t`Void ${drinks}`,
    swap: t`Swap ${drinks}`,
    serve: t`Serve ${drinks}`,
    remake: t`Remake ${drinks}`,
  }[action];
}
