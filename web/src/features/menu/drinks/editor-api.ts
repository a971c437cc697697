import { keepPreviousData, useQuery, useQueryClient } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { createProduct, listProducts, listRecipes, readRecipe } from "~/client/sdk.gen";
import type { KindAnswer, ProductPatch, ReadingAnswer, ReadingRequest } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { fold } from "~/lib/fold";
import { sortByName } from "~/lib/formats";
import { useIdempotentMutation } from "~/lib/idempotent-mutation";
import { useKinds } from "~/lib/kinds";
import { parseFieldProblems } from "~/lib/problem";
import { readIngredients, saveProduct } from "~/lib/recipes";
import type { Moved, Product } from "./api";
import { changedDetails, detailsOf } from "./details";
import { uploadLinkedPhoto } from "./linked-photo";
import { useSendStockAnswers } from "./stock-answers";
import {
  ANY_PREFIX,
  drinkRequest,
  filledLines,
  KIND_PREFIX,
  nameAny,
  recipeRequest,
  type Names,
  type TypedDrink,
} from "./typed";
import { sizesRequest, withBlanksAs } from "./typed-sizes";

export type Reading = ReadingAnswer;

const PAUSE_MS = 250; // The debounce delay, which avoids a request in the middle of a word.

export interface Kept {
  /** Ingredient names by id. */
  names: Names;
  products: Product[];
  alcoholFreeSections: string[];
  moved: Moved[];
}

async function readNames(bar: string): Promise<Names> {
  return new Map(sortByName(await readIngredients(bar)).map(({ id, name }) => [id, name]));
}

/** Loads the bar's existing ingredients and drinks for the editor. */
export function useKept(bar: string) {
  return useQuery({
    queryKey: ["drinks", bar, "kept"],
    refetchOnMount: "always",
    queryFn: async (): Promise<Kept> => {
      const [names, products] = await Promise.all([readNames(bar), unwrap(listProducts({ path: { bar } }))]);
      const { items, alcohol_free_sections: alcoholFreeSections = [], moved = [] } = products;
      return { names, products: items, alcoholFreeSections, moved };
    },
  });
}

/** Returns a function that gives the `names` of what a recipe asks for, and the `kinds` that decide how it is drawn. */
export function useRecipeSummary(bar: string) {
  const bottleNames = useQuery({ queryKey: ["ingredient-names", bar], queryFn: () => readNames(bar) }).data;
  const kinds = useKinds(bar).data?.kinds ?? [];
  const kindNames = new Map(kinds.map(({ id, name }) => [id, name]));
  const kindOfBottle = new Map(kinds.flatMap(({ id, bottles }) => bottles.map((name) => [name, id])));
  return ({ recipe }: Product) => {
    const lines = recipe.map(({ kind, ingredient_id: id }) => ({ kind, bottle: bottleNames?.get(id) ?? "" }));
    return {
      names: lines.map(({ kind, bottle }) => (kind ? (kindNames.get(kind) ?? kind) : bottle)).filter(Boolean),
      kinds: lines.map(({ kind, bottle }) => kind ?? kindOfBottle.get(bottle) ?? bottle),
    };
  };
}

/** A kind with no brand in the bar keeps its plain name: nobody asks for "Any mint". */
const labelKind = ({ name, bottles }: KindAnswer) =>
  bottles.every((bottle) => fold(bottle) === fold(name)) ? name : nameAny(name);

/** Labels the kinds that the bar has a bottle of, as in "Any gin", and also the spirits of which it has no brand yet. */
export function labelKinds(kinds: readonly KindAnswer[]): Names {
  const poured = kinds.filter(({ bottles }) => bottles.length > 0);
  const spirits = kinds.filter(({ group }) => group === "spirits");
  return new Map([
    ...poured.map((kind) => [KIND_PREFIX + kind.id, labelKind(kind)] as const),
    ...spirits.map(({ id, name }) => [ANY_PREFIX + id, nameAny(name)] as const),
  ]);
}

function usePaused<T>(value: T): T {
  const [paused, setPaused] = useState(value);
  useEffect(() => {
    const timer = setTimeout(() => setPaused(value), PAUSE_MS);
    return () => clearTimeout(timer);
  }, [value]);
  return paused;
}

/** Asks the server to parse the form's current input, exactly as it would when saving. */
export function useReading(bar: string, typed: TypedDrink, names: Names, productId: string | undefined) {
  const taxedAs = { product_id: productId, section: typed.section.trim() || undefined };
  const sizes = sizesRequest(withBlanksAs(typed.sizes, "name", "?")); // A size is previewed before it has a name.
  const price = sizes ? "" : typed.price.trim();
  const lines = filledLines(typed).filter(({ ingredient }) => ingredient.trim() !== "");
  const asked = usePaused(
    JSON.stringify({
      body: {
        ...taxedAs,
        ...(price !== "" && { price }),
        sizes,
        recipe: recipeRequest({ ...typed, lines }, names),
      },
      keys: lines.map(({ key }) => key),
    }),
  );
  const { data } = useQuery({
    queryKey: ["reading", bar, asked],
    queryFn: async () => {
      const { body, keys } = JSON.parse(asked) as { body: ReadingRequest; keys: number[] };
      const { errors, ...reading } = await unwrap(readRecipe({ path: { bar }, body }));
      return {
        reading: {
          ...reading,
          errors: parseFieldProblems(errors),
        },
        keys,
      };
    },
    placeholderData: keepPreviousData,
    retry: false,
  });
  return data;
}

/** Loads a drink's recipe history, newest first, once `isWanted` is true. */
export function useRecipes(bar: string, productId: string, isWanted: boolean) {
  return useQuery({
    queryKey: ["drinks", bar, "recipes", productId],
    queryFn: async () => (await unwrap(listRecipes({ path: { product_id: productId } }))).items,
    enabled: isWanted,
  });
}

/** Derives an idempotency key of 32 hex digits for one version, because each version makes a different request. */
function keyOf(key: string, version: number): string {
  return key.slice(0, 20) + version.toString(16).padStart(12, "0");
}

interface Saving {
  typed: TypedDrink;
  names: Names;
  /** The patch and the version that it is based on. Undefined for a new drink. */
  change?: { known: Product; patch: ProductPatch } | undefined;
}

/** Saves a drink and its stock answers. `onStored` runs once the drink is saved, even if the user has left the form. */
export function useSaveDrink(bar: string, onStored: () => void) {
  const queryClient = useQueryClient();
  const sendStockAnswers = useSendStockAnswers(bar);
  return useIdempotentMutation({
    mutationFn: async ({ typed, names, change }: Saving, headers): Promise<Product> => {
      if (change === undefined) {
        const { unfinished_lines: _none, price, ...body } = drinkRequest(typed, names);
        const extras = { ...(price && { price }), ...(typed.photo && { photo_credit: typed.photo.credit }) };
        return unwrap(
          createProduct({
            path: { bar },
            headers,
            body: { ...body, ...changedDetails(detailsOf(), typed.details), ...extras },
          }),
        );
      }
      return saveProduct(change.known, change.patch, (version) => ({
        "Idempotency-Key": keyOf(headers["Idempotency-Key"], version),
      }));
    },
    onSuccess: (saved, { typed }) => {
      onStored();
      return Promise.all([sendStockAnswers(saved, typed), typed.photo && uploadLinkedPhoto(saved.id, typed.photo)]);
    },
    onSettled: () => queryClient.invalidateQueries({ queryKey: ["drinks", bar] }),
  });
}
