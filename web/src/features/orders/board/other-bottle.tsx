import { t } from "@lingui/core/macro";
import { useQueryClient } from "@tanstack/react-query";
import { useRef, useState } from "react";
import type { OrderLineAnswer as Line, OrderLineRequest } from "~/client/types.gen";
import { Button } from "~/components/button";
import { Dialog } from "~/components/dialog";
import { showFailure } from "~/components/staff/failure-toast";
import { Notice } from "~/components/states";
import { joinNames } from "~/lib/lists";
import { describeError } from "~/lib/problem";
import { levelsQuery, useStockLevels, type Level } from "~/lib/stock-levels";
import type { Move, Order } from "./api";
import { useEditOrder, useIsLabelLoading } from "./edits-api";
import { unservedOf } from "./line-edits";
import { ReplacementCheck } from "./replacement-check";

/** Whether the line has unserved drinks that take this bottle as just one of its kind. */
function drawsFrom(line: Line, bottle: Pick<Level, "ingredient_id">): boolean {
  const parts = [...(line.recipe ?? []), ...(line.bottles ?? [])];
  return unservedOf(line) > 0 && parts.some((part) => part.kind && part.ingredient_id === bottle.ingredient_id);
}

/** Swapping a drink for itself gives it the bottles and the label that a new order would get. */
function sameDrink(line: Line): OrderLineRequest {
  return {
    product_id: line.product_id,
    quantity: unservedOf(line),
    note: line.note,
    choices: (line.choices ?? []).map(({ group, options }) => ({ group, options: options.map(({ name }) => name) })),
    allow_substitutes: line.substitutions !== undefined,
  };
}

/** The ids of the bottles that the order lacks, and takes as just one of their kind. */
function lackingIds({ lacks = [], lines }: Order): string[] {
  return lacks.filter((bottle) => lines.some((line) => drawsFrom(line, bottle))).map((bottle) => bottle.ingredient_id);
}

function replaceableIn(order: Order, levels: readonly Level[]): Level[] {
  const ids = lackingIds(order);
  return levels.filter((level) => level.takes_over !== null && ids.includes(level.ingredient_id));
}

/** Lets staff move a short order to a bottle that its label does not cover, which never happens by itself. */
export function OtherBottle({ bar, order }: { bar: string; order: Order }) {
  const [isAsking, setIsAsking] = useState(false);
  const short = replaceableIn(order, useStockLevels(bar).data ?? []);
  if (short.length === 0) return null;
  return (
    <>
      <Button aria-haspopup="dialog" onClick={() => setIsAsking(true)}>{t`Use another bottle`}</Button>
      {isAsking && <BottleQuestion order={order} short={short} onClose={() => setIsAsking(false)} />}
    </>
  );
}

const poursShort = ({ order, to }: Move) => (to === "ready" || to === "completed") && lackingIds(order).length > 0;

/** Wraps `onMove`, so that finishing a short order first asks which bottle to deduct it from. */
export function useBottleQuestion(bar: string, onMove: (...moves: Move[]) => void) {
  const queryClient = useQueryClient();
  const [held, setHeld] = useState<readonly (Move & { short: Level[] })[]>([]);
  /** The orders that are waiting for the levels, so that a double tap counts once. */
  const loadingIds = useRef(new Set<string>());
  const ask = async (moves: Move[]) => {
    for (const { order } of moves) loadingIds.current.add(order.id);
    try {
      const levels = await queryClient.fetchQuery({ ...levelsQuery(bar, false), staleTime: 0 });
      const checked = moves.map((step) => ({
        ...step,
        short: poursShort(step) ? replaceableIn(step.order, levels) : [],
      }));
      setHeld((earlier) => [...earlier, ...checked.filter(({ short }) => short.length > 0)]);
      onMove(...checked.filter(({ short }) => short.length === 0));
    } finally {
      for (const { order } of moves) loadingIds.current.delete(order.id);
    }
  };
  const move = (...moves: Move[]) => {
    if (moves.some(poursShort)) ask(moves.filter(({ order }) => !loadingIds.current.has(order.id))).catch(showFailure);
    else onMove(...moves);
  };
  const [first] = held;
  const question = first && (
    <BottleQuestion
      key={first.order.id}
      order={first.order}
      short={first.short}
      onFinish={(order) => onMove({ order, to: first.to })}
      onClose={() => setHeld((all) => all.filter(({ order }) => order.id !== first.order.id))}
    />
  );
  return { move, question };
}

interface BottleQuestionProps {
  order: Order;
  short: readonly Level[];
  /** Takes the step that was held back for this question. */
  onFinish?(order: Order): void;
  onClose(): void;
}

function BottleQuestion({ order, short, onFinish, onClose }: BottleQuestionProps) {
  const finish = (answered: Order) => {
    onClose();
    onFinish?.(answered);
  };
  const edit = useEditOrder(order, finish);
  const isLoading = useIsLabelLoading();
  const affected = [...order.lines.entries()].filter(([, line]) => short.some((level) => drawsFrom(line, level)));
  const changes = affected.map(([index, line]) => ({
    line: index,
    action: "swap" as const,
    replacement: sameDrink(line),
  }));
  const { number } = order;
  const ingredients = joinNames(short.map(({ name }) => name));
  const bottles = joinNames([...new Set(short.flatMap((level) => level.takes_over?.name ?? []))]);
  return (
    <Dialog title={t`Which bottle for order ${number}?`} onClose={onClose}>
      <div className="stack">
        <p>
          <strong>{t`Not enough: ${ingredients}`}</strong>
        </p>
        {affected.map(([index, line]) => (
          <ReplacementCheck key={index} bar={order.bar_id} line={line} replacement={sameDrink(line)} />
        ))}
        <p>{t`Ask the guest first. The drink is replaced with the one on the menu now.`}</p>
        {edit.isError && <Notice tone="bad">{describeError(edit.error)}</Notice>}
        <Button
          look="primary"
          large
          wide
          disabled={edit.isPending || isLoading}
          onClick={() => edit.mutate({ changes })}
        >{t`Use ${bottles}`}</Button>
        {onFinish && (
          <Button
            wide
            disabled={edit.isPending}
            onClick={() => finish(order)}
          >{t`Already made with ${ingredients}`}</Button>
        )}
      </div>
    </Dialog>
  );
}
