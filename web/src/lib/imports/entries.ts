import type { FileEntriesAnswer, StockFileAnswer } from "~/client/types.gen";

/** The account of a file's rows. */
export type Entries = FileEntriesAnswer;

/** How the rows of a shelf list, count or delivery were read. A shelf list has no costs, and so no currency. */
export type StockReading = Pick<StockFileAnswer, "entries" | "notes" | "doubts" | "errors"> & { currency?: string };
