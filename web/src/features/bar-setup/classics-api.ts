import { t } from "@lingui/core/macro";
import { useMutation, useQuery, useQueryClient, type QueryClient } from "@tanstack/react-query";
import {
  commitMenuImport,
  getBar,
  listIngredients,
  listProducts,
  listTranslations,
  readRecipe,
  translateMenu,
  updateBar,
  updateIngredient,
  uploadMenu,
} from "~/client/sdk.gen";
import type { IngredientAnswer } from "~/client/types.gen";
import { collectPages, unwrap } from "~/lib/api";
import { lookOf } from "~/lib/bar-look";
import type { Language } from "~/lib/language";
import { ApiProblem, parseFieldProblems, quoteLiterals } from "~/lib/problem";
import type { Classic } from "./classics";
import { classicsMenu, classicsTexts, type VolumeUnit } from "./classics-menu";

const PAGE_SIZE = 200;
const PAGES_MAX = 10; // 2,000 ingredients.

interface Kept {
  currency: string;
  /** That the bar writes its menu in; null: it does not say. */
  language: string | null;
  ingredients: IngredientAnswer[];
  /** Names of all products, archived ones too. */
  products: ReadonlySet<string>;
}

/** What the bar has already. */
export function useKept(bar: string) {
  return useQuery({
    queryKey: ["stock", bar, "kept"],
    queryFn: async (): Promise<Kept> => {
      const [answer, ingredients, products] = await Promise.all([
        unwrap(getBar({ path: { bar } })),
        collectPages(
          (cursor) => unwrap(listIngredients({ path: { bar }, query: { limit: PAGE_SIZE, cursor } })),
          PAGES_MAX,
        ),
        unwrap(listProducts({ path: { bar } })),
      ]);
      return {
        currency: answer.currency,
        language: lookOf(answer).language,
        ingredients,
        products: new Set(products.items.map(({ name }) => name)),
      };
    },
  });
}

export interface ChosenClassic {
  classic: Classic;
  /** As typed. */
  price: string;
}

/** A price that the server cannot read, and why. */
export class UnreadablePrice extends Error {
  constructor(
    readonly price: string,
    message: string,
  ) {
    super(message);
  }
}

/** Puts the drinks on the menu, with what goes into them: all of it or nothing. Safe to repeat. */
export function useAddClassics(
  bar: string,
  kept: Kept,
  { language, volumeUnit }: { language: Language; volumeUnit: VolumeUnit },
) {
  const takeOver = useTakeOver(bar);
  return useMutation({
    mutationFn: async (chosen: readonly ChosenClassic[]) => {
      const texts = [...new Set(chosen.map(({ price }) => price))];
      const prices = new Map(await Promise.all(texts.map(async (text) => [text, await readPrice(bar, text)] as const)));
      const drinks = chosen.map(({ classic, price }) => ({ classic, priceMinor: prices.get(price) ?? 0 }));
      const options = {
        currency: kept.currency,
        language,
        volumeUnit,
        kept: kept.ingredients.map(({ name }) => name),
      };
      // First the words, which change nothing until their texts are on the menu.
      if (kept.language === null && kept.products.size === 0)
        await unwrap(updateBar({ path: { bar }, body: { language } }));
      await addTranslations(
        bar,
        classicsTexts(
          chosen.map(({ classic }) => classic),
          options,
        ),
      );
      await takeOver(classicsMenu(drinks, options));
    },
  });
}

/** What the bar has translated itself stays as it is. */
async function addTranslations(bar: string, texts: ReturnType<typeof classicsTexts>): Promise<void> {
  const query = { consistency: "linearizable" } as const; // The API takes all of them as a whole.
  const { items } = await unwrap(listTranslations({ path: { bar }, query }));
  const known = new Set(items.map(({ text }) => text.toLowerCase()));
  const added = texts.filter(({ text, translations }) => translations.length > 0 && !known.has(text.toLowerCase()));
  if (added.length > 0) await unwrap(translateMenu({ path: { bar }, body: { items: [...items, ...added] } }));
}

async function readPrice(bar: string, price: string): Promise<number> {
  const { price_minor: minor, errors } = await unwrap(readRecipe({ path: { bar }, body: { price, recipe: [] } }));
  if (minor === null) throw new UnreadablePrice(price, parseFieldProblems(errors)[0]?.message ?? t`is not valid`);
  return minor;
}

/** Nothing was ever counted here, so that all drinks with these ingredients are sold out. */
export function findUncounted(ingredients: readonly IngredientAnswer[]): IngredientAnswer[] {
  const counted = ingredients.filter(({ tracking }) => tracking === "exact");
  return counted.some(({ stock }) => stock.on_hand.base > 0) ? [] : counted;
}

/** From now on these are there until somebody says that they ran out. Safe to repeat for the rest. */
export function useHaveAll() {
  const queryClient = useQueryClient();
  return useMutation({
    mutationFn: async (ingredients: readonly IngredientAnswer[]) => {
      for (const { id } of ingredients)
        await unwrap(updateIngredient({ path: { ingredient_id: id }, body: { tracking: "ample" } }));
    },
    onSettled: () => refreshGoods(queryClient),
  });
}

/** Uploads a menu file and makes it the menu: one command, which succeeds or changes nothing. */
function useTakeOver(bar: string) {
  const queryClient = useQueryClient();
  return async (file: string) => {
    const body = file as never; // Sent as it is: the API reads the file, not a form.
    const { id, errors } = await unwrap(
      uploadMenu({ path: { bar }, body, bodySerializer: null, headers: { "Content-Type": "application/json" } }),
    );
    const [fault] = errors;
    if (fault !== undefined)
      throw new ApiProblem(422, "validation_failed", `${fault.column} ${quoteLiterals(fault.message)}`, [], {});
    await unwrap(commitMenuImport({ path: { bar, import_id: id } }));
    await refreshGoods(queryClient);
  };
}

function refreshGoods(queryClient: QueryClient): Promise<unknown> {
  return Promise.all(
    ["menu", "stock", "drinks"].map((queryKey) => queryClient.invalidateQueries({ queryKey: [queryKey] })),
  );
}
