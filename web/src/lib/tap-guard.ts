/** How long a moved row ignores taps: longer than it takes to stop a finger, and shorter than reading and aiming. */
const SETTLE_MS = 400;
/** Smaller movements are ignored, because a button shrinks slightly when it is pressed. */
const MOVE_PX_MIN = 8;
const TARGETS = "li, tr, a, button, label";
/** These events move elements without a DOM change, in ways that the user expects. */
const EXPECTED_MOVES = ["scroll", "resize", "toggle", "animationend"];
const EDGES = ["top", "right", "bottom", "left"] as const;

const lists = new Set<HTMLElement>();
const places = new WeakMap<HTMLElement, DOMRect>();
/** The timer of each target's latest movement. */
const timers = new WeakMap<HTMLElement, number>();
let stopWatching: (() => void) | undefined;

/** No finger is about to tap what is more than a screen away, and restyling all of a long list is slow. */
const isWithinReach = ({ width, top, bottom }: DOMRect) => width > 0 && bottom > -innerHeight && top < 2 * innerHeight;

/** Records where the targets are, and returns those within reach that were elsewhere before. */
function measure(): HTMLElement[] {
  return [...lists]
    .flatMap((list) => Array.from(list.querySelectorAll<HTMLElement>(TARGETS)))
    .filter((target) => {
      const [before, now] = [places.get(target), target.getBoundingClientRect()];
      places.set(target, now);
      return isWithinReach(now) && EDGES.some((edge) => !before || Math.abs(now[edge] - before[edge]) >= MOVE_PX_MIN);
    });
}

/** Measures all lists before it changes any style, so that the browser lays out the page only once. */
function guard(): void {
  const moved = measure();
  if (moved.length === 0) return;
  const timer = window.setTimeout(() => {
    for (const target of moved) if (timers.get(target) === timer) target.style.pointerEvents = "";
  }, SETTLE_MS);
  for (const target of moved) {
    target.style.pointerEvents = "none";
    timers.set(target, timer);
  }
}

function watchPage(): () => void {
  queueMicrotask(guard); // The observer has missed the change that added the first list.
  // The whole page is observed, because a notice above the list moves its rows too.
  const observer = new MutationObserver(guard);
  observer.observe(document.body, { subtree: true, childList: true, characterData: true });
  const stop = new AbortController();
  for (const kind of EXPECTED_MOVES) addEventListener(kind, measure, { capture: true, signal: stop.signal });
  return () => {
    observer.disconnect();
    stop.abort();
  };
}

/**
 * A `ref` for a list that changes by itself. Rows and controls that have just moved or appeared ignore taps for a moment,
 * so that a colleague's change cannot put the wrong one under a finger. Double taps need no `ref`: see `double-tap.ts`.
 */
export function guardTaps(list: HTMLElement | null): (() => void) | undefined {
  if (list === null) return undefined;
  if (lists.size === 0) stopWatching = watchPage();
  lists.add(list);
  return () => {
    lists.delete(list);
    if (lists.size === 0) stopWatching?.();
  };
}
