import { readStored, writeStored } from "~/lib/storage";
import { createStore } from "~/lib/store";

/** The bar with an order queued offline. Only one is tracked; another bar's queued order stays in its own cart. */
export interface WaitingBar {
  barId: string;
  /** The bar as it appears in the page's URL. */
  bar: string;
}

const STORED_AS = "waiting-order";

function parse(value: unknown): WaitingBar | null {
  const { barId, bar } = (value ?? {}) as Partial<WaitingBar>;
  return typeof barId === "string" && typeof bar === "string" ? { barId, bar } : null;
}

export const waitingBar = createStore(readStored(STORED_AS, parse));
waitingBar.subscribe(() => writeStored(STORED_AS, waitingBar.get()));
