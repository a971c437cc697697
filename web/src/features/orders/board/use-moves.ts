import { plural, t } from "@lingui/core/macro";
import { useRef, useState } from "react";
import { ORDER_STATES } from "~/client/order-states.gen";
import { showToast } from "~/components/toasts";
import { statusTexts, statusPath } from "~/lib/order-status";
import { describeError, isProblem } from "~/lib/problem";
import { useMoveOrder, useMovingIds, useRecallOrder, type Move, type Order, type Recall } from "./api";

const FAILURES_SHOWN_MAX = 3; // A failed batch must not bury the board under its toast.
const STEPS_MAX = 20; // The depth of the undo stack. Mistaken taps are noticed quickly.

/** Something that was done on this page. Its text and its Undo are always shown together. */
export interface Step {
  text: string;
  undo: (() => void) | null;
}

/** Puts a step, such as a pour, on the undo stack. It stays there until the returned function is called. */
export type AddUndoStep = (step: Step) => () => void;

/** Advances one order or a batch, reports the result, and provides undo. */
export function useMoves(bar: string, isHome = false) {
  const { mutateAsync: moveOne } = useMoveOrder(bar);
  const { mutateAsync: recallOne } = useRecallOrder(bar);
  const movingIds = useMovingIds(bar);
  /** The undo stack of this page, with the latest step last. */
  const [steps, setSteps] = useState<readonly Step[]>([]);

  /** Each order's version after an undo. Earlier entries of the undo stack still hold an older version. */
  const recalled = useRef(new Map<string, number>());

  const addStep: AddUndoStep = (step) => {
    setSteps((earlier) => [...earlier, step].slice(-STEPS_MAX));
    return () => setSteps((all) => all.filter((other) => other !== step));
  };

  const recall = async (recalls: readonly Recall[]) => {
    const { moved, failed } = await settle(recalls, (one) =>
      recallOne({ ...one, version: Math.max(one.version, recalled.current.get(one.id) ?? 0) }),
    );
    for (const { id, version } of moved) recalled.current.set(id, version);
    if (failed.length > 0) showFailures(failed.map(([{ number }, error]) => explain(error, number)));
    else showToast(describeUndone(moved));
  };

  const move = async (...changes: Move[]) => {
    const { moved, failed } = await settle(changes, moveOne);
    if (failed.length > 0) showFailures(failed.map(([{ order }, error]) => explain(error, order.number)));
    if (moved.length === 0) return;
    const isRecallable = moved.every(({ status }) => ORDER_STATES[status].recall !== null);
    const recalls = moved.map((order) => ({ ...order, steps: countSteps(changes, order.id) }));
    const undo = () => {
      remove();
      void recall(recalls);
    };
    const remove = addStep({ text: describeDone(moved, isHome), undo: isRecallable ? undo : null });
  };

  return { move: (...changes: Move[]) => void move(...changes), lastStep: steps.at(-1), addStep, movingIds };
}

/** How many steps Undo takes back. An order that was accepted on the way stays accepted. */
function countSteps(changes: readonly Move[], id: string): number {
  const way = changes.flatMap(({ order, to }) => (order.id === id ? statusPath(order.status, to) : []));
  return Math.max(1, way.filter((status) => status !== "accepted").length);
}

/** Runs `step` on all `things` concurrently. The browser's connection limit bounds the requests in flight. */
async function settle<T>(things: readonly T[], step: (thing: T) => Promise<Order>) {
  const outcomes = await Promise.allSettled(things.map(step));
  const moved: Order[] = [];
  const failed: [T, unknown][] = [];
  for (const [index, outcome] of outcomes.entries()) {
    if (outcome.status === "fulfilled") moved.push(outcome.value);
    else failed.push([things[index] as T, outcome.reason]);
  }
  return { moved, failed };
}

function describeDone(moved: readonly Order[], isHome: boolean): string {
  const [first] = moved;
  if (first === undefined) return "";
  const { number } = first;
  const state = isHome && first.status === "completed" ? t`Done` : statusTexts(first.status).short;
  return moved.length === 1
    ? t`Order ${number}: ${state}`
    : plural(moved.length, { one: `# order: ${state}`, other: `# orders: ${state}` });
}

function describeUndone(moved: readonly Order[]): string {
  const number = moved[0]?.number ?? 0;
  return moved.length === 1
    ? t`Order ${number} moved back.`
    : plural(moved.length, { one: "# order moved back.", other: "# orders moved back." });
}

function explain(error: unknown, number: number): string {
  const isStale = isProblem(error, "stale_version", "invalid_transition");
  return isStale ? t`Order ${number} was already updated. The board has been refreshed.` : describeError(error);
}

function showFailures(texts: readonly string[]): void {
  showToast([...new Set(texts)].slice(0, FAILURES_SHOWN_MAX).join(" "), { isBad: true });
}
