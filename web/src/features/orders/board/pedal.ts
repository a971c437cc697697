import type { Move, Order } from "./api";
import { COLUMNS, HOME_COLUMN, isIn } from "./columns";

/** What the page and the board do with other keys. */
const TAKEN = new Set(["Enter", " ", "Tab", "Escape", "Backspace", "Shift", "Control", "Alt", "Meta"]);
const TAKEN_BY_BOARD = new Set(["ArrowUp", "ArrowDown", "ArrowLeft", "ArrowRight", ..."jkromptb?"]);

/** Whether a pedal may send `key`: it must mean nothing else here. */
export function isFree(key: string): boolean {
  return !TAKEN.has(key) && !TAKEN_BY_BOARD.has(key);
}

/** The step of a foot that has no eyes: the oldest order that is being made is ready, and where there
 * is none, the next one is begun. Whoever hands a drink over sees the guest, and uses a hand. At a
 * home bar it finishes the first ticket. */
export function pedalMove(orders: readonly Order[], isHome = false): Move | null {
  if (isHome) return orders[0] === undefined ? null : { order: orders[0], to: HOME_COLUMN.next };
  for (const phase of ["making", "waiting"]) {
    const column = COLUMNS.find((candidate) => candidate.phase === phase);
    const order = column && orders.find((candidate) => isIn(column, candidate));
    if (order !== undefined && column !== undefined) return { order, to: column.next };
  }
  return null;
}
