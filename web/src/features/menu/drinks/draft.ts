import { useRef, useState } from "react";
import { readStored, writeStored } from "~/lib/storage";
import type { Product } from "./api";
import type { TypedDrink } from "./typed";
import { typedServing } from "./typed-serving";

/** What was typed and not saved yet, and what the drink was when somebody began. */
export interface Draft {
  typed: TypedDrink;
  start: TypedDrink;
  opened?: Product | undefined;
}

/** Written by this page, so a look at the outline tells an older version's from ours. */
function parseDraft(value: unknown): Draft | null {
  const draft = value as Partial<Draft> | null;
  return typeof draft?.typed?.price === "string" &&
    Array.isArray(draft.typed.lines) &&
    Array.isArray(draft.start?.lines)
    ? withServing(draft as Draft)
    : null;
}

/** A draft from an older version has no glass, garnish, method or tags. */
function withServing({ typed, start, opened }: Draft): Draft {
  const serving = typedServing(opened);
  return { typed: { ...serving, ...typed }, start: { ...serving, ...start }, opened };
}

const isChanged = ({ typed, start }: Draft) => typed !== start && JSON.stringify(typed) !== JSON.stringify(start);

/**
 * What is typed into a form, kept in this browser until it is saved: a phone forgets a page as soon
 * as its owner looks something up elsewhere.
 */
export function useDraft(name: string, begin: () => Draft) {
  const [stored] = useState(() => readStored(name, parseDraft));
  const [draft, setDraft] = useState(() => stored ?? begin());
  const latest = useRef(draft);
  const isTouched = isChanged(draft);
  const keep = (next: Draft) => {
    latest.current = next;
    // Written with the keystroke: an effect runs after painting, and a page that goes away first loses the last word.
    writeStored(name, isChanged(next) ? next : null);
    setDraft(next);
  };
  return {
    draft,
    isTouched,
    /** Whether this was left unsaved before. */
    isOld: stored !== null && isTouched,
    edit: (part: Partial<TypedDrink>) => keep({ ...latest.current, typed: { ...latest.current.typed, ...part } }),
    forget: () => keep(begin()),
  };
}
