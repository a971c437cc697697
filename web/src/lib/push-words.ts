/** The translated texts for order notifications. The service worker has no message catalogue, so the page stores these
 * texts in Cache Storage. This file has only types, because the worker shares no code with pages. */
export interface PushWords {
  language: string;
  direction: "ltr" | "rtl";
  /** The texts for each order status. `NumberMark` is the placeholder for the order number. */
  news: Readonly<Record<string, { title: string; detail: string }>>;
  /** The text for each kind of change, with `DrinksMark`. An older page stored none. */
  changes?: Readonly<Record<string, string>>;
}

/** The cache name and the URL under which the texts are stored. */
export type PushWordsPlace = readonly ["push-words", "/push-words"];

export type NumberMark = "{number}";
export type DrinksMark = "{drinks}";
