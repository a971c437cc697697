import { useEffect, useRef, type RefObject } from "react";

/** What takes an order on: where somebody who works with keys is. */
const PLACES = "[data-step]";

interface Place {
  element: Element;
  column: Element | null;
  index: number;
}

/** The places of `column`, or of the whole board. */
export function placesIn(column: Element | null): HTMLElement[] {
  return [...(column?.querySelectorAll<HTMLElement>(PLACES) ?? [])];
}

function placeOf(element: Element): Place {
  const column = element.closest("section");
  const index = placesIn(column).findIndex((place) => element.closest("li")?.contains(place) === true);
  return { element, column, index };
}

/**
 * Focuses a place, and keeps the top of its ticket in view. Left to itself, the browser scrolls to the button at
 * the bottom, which hides the guest's name and notes. After a tap, the page moves only if the top is hidden.
 */
export function focusPlace(place: HTMLElement | undefined, isByKey = true): void {
  const ticket = place?.closest("li");
  if (!place || !ticket) return;
  place.focus({ preventScroll: true });
  if (isByKey) ticket.scrollIntoView({ block: "nearest", behavior: "instant" });
  const scrollsItself = getComputedStyle(ticket.closest("section") ?? ticket).position === "sticky";
  const coveredPx = Number.parseFloat(getComputedStyle(document.documentElement).scrollPaddingTop);
  if (!scrollsItself && ticket.getBoundingClientRect().top < coveredPx)
    ticket.scrollIntoView({ block: "start", behavior: "instant" });
}

/**
 * Keeps the focus on the board when the order that had it leaves: it goes to the one that takes its
 * place, then to the last of the column, then to the first of the board. Elsewhere the focus is left alone.
 */
export function useKeptFocus(board: RefObject<HTMLElement | null>): void {
  const last = useRef<Place | null>(null);
  const isByKey = useRef(false);

  useEffect(() => {
    const remember = ({ target }: Event) => {
      // A dialog gives the focus back, and by then its order may have left.
      if (!(target instanceof Element) || target.closest("[role=dialog]") !== null) return;
      const control = target.closest("button");
      last.current = control !== null && board.current?.contains(control) === true ? placeOf(control) : null;
    };
    const stop = new AbortController();
    const options = { capture: true, signal: stop.signal };
    document.addEventListener("focusin", remember, options);
    // Safari does not focus a button that is tapped.
    document.addEventListener("pointerup", remember, options);
    for (const kind of ["keydown", "pointerdown"])
      document.addEventListener(kind, () => (isByKey.current = kind === "keydown"), options);
    return () => stop.abort();
  }, [board]);

  // After every drawing, for each may have taken the order away, or moved it.
  useEffect(() => {
    if (last.current === null) return;
    const { element, column, index } = last.current;
    if (element.isConnected) {
      last.current = placeOf(element);
    } else if (document.activeElement?.contains(board.current) === true) {
      const here = placesIn(column);
      focusPlace(here[index] ?? here.at(-1) ?? placesIn(board.current)[0], isByKey.current);
    }
  });
}
