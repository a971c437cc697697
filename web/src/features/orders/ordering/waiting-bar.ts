import { readStored, writeStored } from "~/lib/storage";
import { createStore } from "~/lib/store";

/** Where an order waits for the network. One bar: nobody sits in two, and the other's cart has its own. */
export interface WaitingBar {
  barId: string;
  /** As the page's address has it. */
  bar: string;
}

const STORED_AS = "waiting-order";

function parse(value: unknown): WaitingBar | null {
  const { barId, bar } = (value ?? {}) as Partial<WaitingBar>;
  return typeof barId === "string" && typeof bar === "string" ? { barId, bar } : null;
}

export const waitingBar = createStore(readStored(STORED_AS, parse));
waitingBar.subscribe(() => writeStored(STORED_AS, waitingBar.get()));
