import type { Move, Order } from "./api";
import { COLUMNS, HOME_COLUMN, isIn } from "./columns";

/** Keys that the browser or the board already uses. */
const TAKEN = new Set(["Enter", " ", "Tab", "Escape", "Backspace", "Shift", "Control", "Alt", "Meta"]);
const TAKEN_BY_BOARD = new Set(["ArrowUp", "ArrowDown", "ArrowLeft", "ArrowRight", ..."jkromptb?"]);

/** Whether `key` is unused, so that it can be assigned to the pedal. */
export function isFree(key: string): boolean {
  return !TAKEN.has(key) && !TAKEN_BY_BOARD.has(key);
}

/**
 * Returns the move for a pedal press: mark the oldest order in progress as ready or, if there is none, start the next
 * one. The pedal never marks a pickup, because staff must see the guest for that. At a home bar it finishes the first
 * ticket.
 */
export function pedalMove(orders: readonly Order[], isHome = false): Move | null {
  if (isHome) return orders[0] === undefined ? null : { order: orders[0], to: HOME_COLUMN.next };
  for (const phase of ["making", "waiting"]) {
    const column = COLUMNS.find((candidate) => candidate.phase === phase);
    const order = column && orders.find((candidate) => isIn(column, candidate));
    if (order !== undefined && column !== undefined) return { order, to: column.next };
  }
  return null;
}
