/** The longest gap between the two taps of a double tap. Reading a new control and aiming at it takes longer. */
const DOUBLE_TAP_MS = 400;
/** How far the second tap can stray from the first. Both are less than the size of a control. */
const MOUSE_SLIP_PX = 12;
const FINGER_SLIP_PX = 32;
const CONTROLS = "a, button, input, select, textarea, summary, [data-react-aria-pressable], [role=menuitem]";
const FIELDS = "textarea, input:not([type=checkbox], [type=radio], [type=file], [type=color])";

interface Tap {
  x: number;
  y: number;
  target: Element;
  /** The area in which a second tap would land. */
  zone: Record<"left" | "top" | "right" | "bottom", number>;
  /** The event time until which a press in the zone is a second tap. */
  untilMs: number;
}

function controlOf(element: Element | null): Element | null {
  const control = element?.closest("label") ?? element?.closest(CONTROLS);
  return control ?? element?.closest("li, tr")?.querySelector("[data-row-target]") ?? null;
}

/** Returns the area around a press, without neighbouring controls, because a quick tap on one of those is
 * deliberate. A row's own title is no neighbour of the row. */
function zoneAround(x: number, y: number, slipPx: number): Tap["zone"] {
  const own = controlOf(document.elementFromPoint(x, y));
  const edge = (dx: number, dy: number, facing: keyof Tap["zone"]) => {
    const [from, step] = dx === 0 ? [y, dy] : [x, dx];
    const control = controlOf(document.elementFromPoint(x + dx, y + dy));
    const box = control === own ? undefined : control?.getBoundingClientRect();
    const share = box === undefined ? 1 : (box[facing] - from) / step;
    return from + step * (share > 0 && share < 1 ? share : 1);
  };
  return {
    left: edge(-slipPx, 0, "right"),
    right: edge(slipPx, 0, "left"),
    top: edge(0, -slipPx, "bottom"),
    bottom: edge(0, slipPx, "top"),
  };
}

function isInZone({ zone }: Tap, { clientX: x, clientY: y }: MouseEvent): boolean {
  return zone.left <= x && x <= zone.right && zone.top <= y && y <= zone.bottom;
}

/** Whether a second tap may reach this element: the same repeating control, field or plain text as the first. */
function mayRepeat(first: Tap, element: Element | null): boolean {
  const control = controlOf(element);
  if (control === null) return element === first.target;
  const input = control instanceof HTMLLabelElement ? control.control : control;
  return control === controlOf(first.target) && !!input?.matches(`[data-repeats=true], ${FIELDS}`);
}

/**
 * Covers the zone for as long as it ignores taps, so that hit testing agrees with the guard: a control there shows no
 * pressed state, and a tool that drives the browser waits for it.
 */
function coverZone(tap: Tap): void {
  const { left, top, right, bottom } = tap.zone;
  const cover = document.createElement("div");
  cover.dataset.tapCover = "";
  cover.style.cssText = `position:fixed;z-index:2147483647;cursor:pointer;touch-action:manipulation;
    left:${left}px;top:${top}px;width:${right - left}px;height:${bottom - top}px`;
  const update = () => {
    if (performance.now() > tap.untilMs) return cover.remove();
    // The cover is outside the body, because a dialog makes the rest of the body inert.
    if (!cover.isConnected && !mayRepeat(tap, document.elementFromPoint(tap.x, tap.y)))
      document.documentElement.append(cover);
    requestAnimationFrame(update);
  };
  update();
}

let closedSheet: Tap | undefined;

/** Briefly ignores taps where a closing sheet was. It may close long after the first tap, when a response arrives. */
export function guardClosingSheet(target: Element): void {
  const zone = target.getBoundingClientRect();
  if (zone.width === 0) return;
  closedSheet = { x: -1, y: -1, target, zone, untilMs: performance.now() + DOUBLE_TAP_MS };
  coverZone(closedSheet);
}

/**
 * Makes a double tap or double click count as one on the whole site, whatever the first tap has put under the finger.
 * A control with `data-repeats` takes both. The guard compares the events' own times, so it also holds on a device that
 * handles them late. Keys, and clicks from assistive technology, are not taps. Called once, after the first paint.
 */
export function ignoreSecondTaps(): void {
  let last: Tap | undefined;
  /** The press in progress. If it is the second tap of a double tap, `first` is the first one. */
  let press: { tap: Tap; first: Tap | undefined; releasedMs: number } | undefined;

  const begin = (event: PointerEvent, target: Element) => {
    const { clientX: x, clientY: y, pointerType } = event;
    // A screen reader's pointer has no size or no type.
    if (event.button !== 0 || event.width === 0 || pointerType === "") return undefined;
    const first = [closedSheet, last].find((tap) => tap && event.timeStamp <= tap.untilMs && isInZone(tap, event));
    const zone = zoneAround(x, y, pointerType === "mouse" ? MOUSE_SLIP_PX : FINGER_SLIP_PX);
    return { tap: { x, y, target, zone, untilMs: Infinity }, first, releasedMs: Infinity };
  };

  const remember = (tap: Tap, releasedMs: number) => {
    last = tap;
    // The user cannot aim at the result of a tap before it is painted, so the guard lasts at least until then.
    requestAnimationFrame(() => {
      tap.untilMs = Math.max(releasedMs + DOUBLE_TAP_MS, performance.now());
      coverZone(tap);
    });
  };

  const handle = (event: MouseEvent) => {
    const { type, target, timeStamp } = event;
    if (!(target instanceof Element) || (type === "click" && event.detail === 0)) return;
    if (type === "pointerdown") press = begin(event as PointerEvent, target);
    if (press === undefined || timeStamp > press.releasedMs + DOUBLE_TAP_MS) return;
    const { tap, first } = press;
    if (type === "pointerup") press.releasedMs = timeStamp;
    if (type === "click" || type === "pointercancel") press = undefined;
    if (type === "pointercancel") return;
    if (first !== undefined && !mayRepeat(first, target)) {
      event.preventDefault();
      event.stopImmediatePropagation();
      return;
    }
    // A mouse sends no click if its press removed the target. A finger's click comes later, and must not be covered.
    const isEnd = type === "click" || (type === "pointerup" && (event as PointerEvent).pointerType === "mouse");
    if (!isEnd || last === tap || !isInZone(tap, event) || target.closest("button:disabled")) return;
    // A browser moves a finger's click to a control that it narrowly missed.
    if (type === "click") Object.assign(tap, { target, x: event.clientX, y: event.clientY });
    remember(tap, timeStamp);
  };

  for (const type of ["pointerdown", "mousedown", "pointerup", "pointercancel", "mouseup", "click"] as const)
    addEventListener(type, handle, { capture: true });
}
