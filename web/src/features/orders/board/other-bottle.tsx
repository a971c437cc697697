import { t } from "@lingui/core/macro";
import { useQueryClient } from "@tanstack/react-query";
import { useRef, useState } from "react";
import { Button } from "~/components/button";
import { Dialog } from "~/components/dialog";
import { showFailure } from "~/components/staff/failure-toast";
import { Check } from "~/components/staff/form";
import { Notice } from "~/components/states";
import { Stepper } from "~/components/stepper";
import { joinNames } from "~/lib/lists";
import { describeError } from "~/lib/problem";
import { levelsQuery, useStockLevels, type Level } from "~/lib/stock-levels";
import type { Move, Order } from "./api";
import { useEditOrder, useIsLabelLoading } from "./edits-api";
import { unservedOf } from "./line-edits";
import { ReplacementCheck } from "./replacement-check";
import { lackingIds, replaceableIn, sameDrink, shortDrinks, type ShortDrink } from "./short-drinks";
import styles from "./dialogs.module.css";

/** Lets staff move a short order to a bottle that its label does not cover, which never happens by itself. */
export function OtherBottle({ bar, order }: { bar: string; order: Order }) {
  const [isAsking, setIsAsking] = useState(false);
  const short = replaceableIn(order, useStockLevels(bar).data ?? []);
  if (short.length === 0) return null;
  // An edit renumbers the lines, so a new version starts the question again.
  return (
    <>
      <Button aria-haspopup="dialog" onClick={() => setIsAsking(true)}>{t`Use another bottle`}</Button>
      {isAsking && (
        <BottleQuestion key={order.version} order={order} short={short} onClose={() => setIsAsking(false)} />
      )}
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

function BottleQuestion({ order, short: levels, onFinish, onClose }: BottleQuestionProps) {
  const drinks = shortDrinks(order, levels);
  /** The counts that staff have changed, by line. */
  const [counts, setCounts] = useState<ReadonlyMap<number, number>>(new Map());
  const countOf = ({ index, lacking }: ShortDrink) => counts.get(index) ?? lacking;
  const chosen = drinks.filter((drink) => countOf(drink) > 0);
  const finish = (answered: Order) => {
    onClose();
    onFinish?.(answered);
  };
  // Finishing an order that may still be short would deduct the bottle that it lacks.
  const isSettled = drinks.every((drink) => countOf(drink) >= drink.lacking);
  const edit = useEditOrder(order, isSettled ? finish : onClose);
  const isLoading = useIsLabelLoading();
  const changes = chosen.map((drink) => ({
    line: drink.index,
    action: "swap" as const,
    quantity: countOf(drink),
    replacement: sameDrink(drink.line, countOf(drink)),
  }));
  const { number } = order;
  const ingredients = joinNames([...new Set(drinks.flatMap(({ short }) => short.map(({ name }) => name)))]);
  const bottles = nextBottles(chosen.length > 0 ? chosen : drinks);
  const hasChoice = drinks.length > 1 || drinks.some(({ line }) => unservedOf(line) > 1);
  return (
    <Dialog title={t`Which bottle for order ${number}?`} onClose={onClose}>
      <div className="stack">
        <p>
          <strong>{t`Not enough: ${ingredients}`}</strong>
        </p>
        {drinks.map((drink) => (
          <div key={drink.index} className={styles.swap}>
            {hasChoice && (
              <DrinkChoice
                drink={drink}
                count={countOf(drink)}
                onChange={(count) => setCounts(new Map(counts).set(drink.index, count))}
              />
            )}
            {countOf(drink) > 0 && (
              <ReplacementCheck
                bar={order.bar_id}
                line={drink.line}
                replacement={sameDrink(drink.line, countOf(drink))}
              />
            )}
          </div>
        ))}
        <p>{t`Ask the guest first. The drink is replaced with the one on the menu now.`}</p>
        {edit.isError && <Notice tone="bad">{describeError(edit.error)}</Notice>}
        <Button
          look="primary"
          large
          wide
          disabled={edit.isPending || isLoading || chosen.length === 0}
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

const nextBottles = (drinks: readonly ShortDrink[]) =>
  joinNames([...new Set(drinks.flatMap(({ short }) => short.flatMap((level) => level.takes_over?.name ?? [])))]);

/** Chooses how many of a line's drinks get the other bottle. */
function DrinkChoice({ drink, count, onChange }: { drink: ShortDrink; count: number; onChange(count: number): void }) {
  const { line, lacking } = drink;
  const { name } = line;
  const [bottles, unserved] = [nextBottles([drink]), unservedOf(line)];
  return (
    <div className={styles.swapChoice}>
      <Check checked={count > 0} onChange={({ target }) => onChange(target.checked ? Math.max(lacking, 1) : 0)}>
        <strong>{t`${name} with ${bottles}`}</strong>
        {count > 0 && unserved > 1 && <> · {t`${count} of ${unserved}`}</>}
      </Check>
      {count > 0 && unserved > 1 && <Stepper label={name} value={count} min={1} max={unserved} onChange={onChange} />}
    </div>
  );
}
