import { useQuery } from "@tanstack/react-query";
import { answerToCheck, listToCheck } from "~/client/sdk.gen";
import type { BottleAnswerRequest, BottleQuestionAnswer, ToCheckItemAnswer } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { readWithMinIndex } from "~/lib/bar-news";
import { useKindsChange, type Undo } from "~/lib/kind-changes";
import { matchLanguage, useLanguage } from "~/lib/language";
import { useRefreshOn } from "~/lib/refresh-on";
import { useAddToShelf } from "~/lib/shelf-additions";

export type Item = ToCheckItemAnswer;

/** Loads the open questions, as the server has ranked them. */
export function useToCheck(bar: string) {
  const query = { language: matchLanguage([useLanguage()]) };
  const queryKey = ["stock", bar, "to-check"];
  useRefreshOn(bar, /^(menu\.|stock\.(?!changed))/, queryKey);
  return useQuery({
    queryKey: [...queryKey, query.language],
    queryFn: () => readWithMinIndex(bar, (headers) => unwrap(listToCheck({ path: { bar }, query, headers }))),
  });
}

export const keyOfOffer = (bottle: BottleQuestionAnswer, offer: { ingredient_id: string }) =>
  `${offer.ingredient_id},${bottle.ingredient_id},`;

/** Returns the keys under which this browser remembers "Leave as is". Some questions cannot be left. */
export function keysOf({ type, review, duplicate, size, ingredients = [] }: Item): string[] {
  if (review) return ["kind-review"];
  if (duplicate) return [`${duplicate.ingredient_id},${duplicate.into.ingredient_id},`];
  if (size) return [`sizes,${size.product_id}`];
  return type === "untracked" ? ingredients.map(({ ingredient_id: id }) => id) : [];
}

/** Leaves out the suggestions that the owner has declined in this browser, and the rows that had nothing else. */
export function withoutDismissed(items: readonly Item[], dismissed: readonly unknown[]): Item[] {
  return items.flatMap((item): Item | [] => {
    const { bottle, ingredients = [] } = item;
    if (bottle) {
      const offers = bottle.offers.filter((offer) => !dismissed.includes(keyOfOffer(bottle, offer)));
      return bottle.asks_label || offers.length > 0 ? { ...item, bottle: { ...bottle, offers } } : [];
    }
    const keys = keysOf(item);
    if (keys.length > 0 && keys.every((key) => dismissed.includes(key))) return [];
    if (item.type !== "untracked") return item;
    return { ...item, ingredients: ingredients.filter(({ ingredient_id: id }) => !dismissed.includes(id)) };
  });
}

/** The host's answer about a bottle or a garnish. */
export interface Answer extends Omit<BottleAnswerRequest, "ingredient_id" | "version"> {
  bottle: BottleQuestionAnswer;
}

export function usualAnswer(bottle: BottleQuestionAnswer): Answer {
  const { abv_permille, abv_is_estimate } = bottle;
  return { bottle, abv_permille, abv_is_estimate, allergens: bottle.typical_allergens as Answer["allergens"] };
}

/** Saves answers. The result takes them back. Garnishes are no ingredients yet, so they take a request of their own. */
export function useAnswers(bar: string) {
  const add = useAddToShelf(bar);
  const change = useKindsChange(bar, (items: BottleAnswerRequest[], headers) =>
    answerToCheck({ path: { bar }, headers, body: { items } }),
  );
  const save = async (answers: readonly Answer[]): Promise<Undo> => {
    const bottles = answers.flatMap(({ bottle: { ingredient_id, version }, ...said }) =>
      ingredient_id === null ? [] : { ingredient_id, version, ...said },
    );
    const garnishes = answers.flatMap(({ bottle: { ingredient_id, name }, ...said }) =>
      ingredient_id === null ? { name, ...said } : [],
    );
    const undoBottles = bottles.length > 0 ? await change.save(bottles) : null;
    const added = garnishes.length > 0 ? await add.mutateAsync({ items: garnishes, mode: "garnish" }) : null;
    return () => Promise.all([undoBottles?.(), added?.undo()]);
  };
  return { save, isPending: change.isPending || add.isPending };
}
