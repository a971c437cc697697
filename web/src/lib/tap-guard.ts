/** How long a moved row ignores taps: longer than it takes to stop a finger, and shorter than reading and aiming. */
const SETTLE_MS = 400;
/** Smaller movements are ignored, because a button shrinks slightly when it is pressed. */
const MOVE_PX_MIN = 8;
const TARGETS = "li, tr, a, button, label";
/** These events move elements without a DOM change, in ways that the user expects. */
const EXPECTED_MOVES = ["scroll", "resize", "toggle", "animationend"];
const EDGES = ["top", "right", "bottom", "left"] as const;

/**
 * A `ref` for a list that changes by itself. Rows and controls that have just moved or appeared ignore taps for a moment,
 * so that a colleague's change cannot put the wrong one under a finger. Double taps need no `ref`: see `double-tap.ts`.
 */
export function guardTaps(list: HTMLElement | null): (() => void) | undefined {
  if (list === null) return undefined;
  const places = new WeakMap<HTMLElement, DOMRect>();
  const timers = new WeakMap<HTMLElement, number>();

  /** Records where the targets are, and returns those that were elsewhere before. */
  const measure = () =>
    [...list.querySelectorAll<HTMLElement>(TARGETS)].filter((target) => {
      const [before, now] = [places.get(target), target.getBoundingClientRect()];
      places.set(target, now);
      return now.width > 0 && EDGES.some((edge) => !before || Math.abs(now[edge] - before[edge]) >= MOVE_PX_MIN);
    });

  const guard = () => {
    for (const target of measure()) {
      target.style.pointerEvents = "none";
      clearTimeout(timers.get(target));
      timers.set(
        target,
        window.setTimeout(() => (target.style.pointerEvents = ""), SETTLE_MS),
      );
    }
  };

  guard();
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
