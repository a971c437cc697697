import { useEffect, useRef, type RefObject } from "react";

/** Selects the buttons that advance an order. Keyboard navigation moves the focus between them. */
const PLACES = "[data-step]";

interface Place {
  element: Element;
  column: Element | null;
  index: number;
}

/** Returns the buttons that advance an order, within a column or the whole board. */
export function placesIn(column: Element | null): HTMLElement[] {
  return [...(column?.querySelectorAll<HTMLElement>(PLACES) ?? [])];
}

function placeOf(element: Element): Place {
  const column = element.closest("section");
  const index = placesIn(column).findIndex((place) => element.closest("li")?.contains(place) === true);
  return { element, column, index };
}

/**
 * Focuses a ticket's button and keeps the top of the ticket in view. By default the browser scrolls to the button at
 * the bottom, which hides the guest's name and notes. After a tap, the page scrolls only if the top is hidden.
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
 * Keeps the focus on the board when the focused order leaves. It moves to the order now in that position, else to the
 * column's last order, else to the board's first. Focus outside the board is not changed.
 */
export function useKeptFocus(board: RefObject<HTMLElement | null>): void {
  const last = useRef<Place | null>(null);
  const isByKey = useRef(false);

  useEffect(() => {
    const remember = ({ target }: Event) => {
      // Ignore focus inside a dialog: by the time it closes and restores the focus, its order may have left.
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

  // This runs after every render, because any render may remove or move the focused order.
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
