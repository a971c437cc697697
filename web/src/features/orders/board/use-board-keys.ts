import { useEffect, useRef, type RefObject } from "react";
import { useDeviceSettings } from "./device-settings";
import { focusPlace, placesIn } from "./use-kept-focus";

/** Elements that handle their own keys. The board's shortcuts do not apply inside them. */
const OTHERS = "input, select, textarea, [role=dialog], [role=alertdialog], [role=menu]";
const TOTALS = "[data-total]";

/**
 * Handles the board's keyboard shortcuts. A control declares its shortcut with `data-key`.
 *
 * `onPedal` is called for the key of this device's foot pedal, even while a dialog is open.
 */
export function useBoardKeys(root: RefObject<HTMLElement | null>, onPedal: () => void): void {
  const { hasKeys, pedal } = useDeviceSettings();
  const step = useRef(onPedal);
  useEffect(() => {
    step.current = onPedal;
  });

  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      const target = event.target instanceof Element ? event.target : document.body;
      if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey || root.current === null) return;
      if (event.key === pedal && target.closest("input, select, textarea") === null) {
        event.preventDefault();
        if (!event.repeat) step.current();
      } else if (hasKeys && target.closest(OTHERS) === null) {
        const key = event.key.length === 1 ? event.key.toLowerCase() : event.key; // Ignore Caps Lock.
        if (press(key, event.repeat, target, root.current)) event.preventDefault();
      }
    };
    document.addEventListener("keydown", onKeyDown);
    return () => document.removeEventListener("keydown", onKeyDown);
  }, [root, hasKeys, pedal]);
}

/** Runs the key's shortcut, and returns whether the key was handled. */
function press(key: string, isRepeated: boolean, target: Element, root: HTMLElement): boolean {
  const card = target.closest("[data-order-id]");
  const step = STEPS[key] ?? 0;
  if (target.matches(TOTALS) && (key === "ArrowRight" || key === "ArrowLeft"))
    return focusBeside(target, [...root.querySelectorAll<HTMLElement>(TOTALS)], key === "ArrowRight" ? 1 : -1);
  if (step !== 0) return focusBeside(card?.querySelector("[data-step]"), placesIn(root), step);
  if (key === "ArrowRight" || key === "ArrowLeft") return focusColumn(card, root, key === "ArrowRight" ? 1 : -1);
  // Ignore key repeat, so that holding Enter advances only one order.
  if (key === "Enter") return isRepeated && card !== null;
  if (isRepeated) return false;
  const control = [...root.querySelectorAll<HTMLElement>("[data-key]")].find((candidate) => {
    const owner = candidate.closest("[data-order-id]");
    return candidate.dataset.key === key && (owner === null || owner === card);
  });
  if (control?.matches(TOTALS) === true) control.focus();
  else control?.click();
  return control !== undefined;
}

const STEPS: Readonly<Record<string, number>> = { j: 1, ArrowDown: 1, k: -1, ArrowUp: -1 };

function focusBeside(from: Element | null | undefined, places: readonly HTMLElement[], step: number): boolean {
  const index = places.findIndex((place) => place === from);
  const next = index === -1 ? places[0] : places[index + step];
  if (next?.matches(TOTALS) === true) next.focus();
  else focusPlace(next);
  return places.length > 0;
}

/** Focuses the first order of the adjacent non-empty column. The direction is mirrored in right-to-left layouts. */
function focusColumn(card: Element | null, root: HTMLElement, step: 1 | -1): boolean {
  const columns = [...root.querySelectorAll("section")].filter((column) => placesIn(column).length > 0);
  const index = columns.findIndex((column) => card !== null && column.contains(card));
  const isMirrored = getComputedStyle(root).direction === "rtl";
  const next = index === -1 ? columns[0] : columns[index + (isMirrored ? -step : step)];
  focusPlace(placesIn(next ?? null)[0]);
  return columns.length > 0;
}
