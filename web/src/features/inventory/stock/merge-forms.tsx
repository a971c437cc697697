import { t } from "@lingui/core/macro";
import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { listProducts, mergeIngredient, removeIngredient } from "~/client/sdk.gen";
import { Button } from "~/components/button";
import { Select } from "~/components/field";
import { Form } from "~/components/staff/form";
import { Loaded } from "~/components/staff/section";
import { Notice } from "~/components/states";
import { showToast } from "~/components/toasts";
import { unwrap } from "~/lib/api";
import { joinNames } from "~/lib/lists";
import { useIngredients, type Ingredient } from "./api";

interface Props {
  bar: string;
  ingredient: Ingredient;
  onDone(): void;
  onCancel(): void;
}

/** The dialog closes as soon as the list drops the ingredient, so the toast belongs to the mutation itself. */
function useRemoval<T>(bar: string, send: (value: T) => Promise<string>, onDone: () => void) {
  const queryClient = useQueryClient();
  return useMutation({
    mutationFn: send,
    onSuccess: (message) => {
      showToast(message);
      onDone();
    },
    onSettled: () => queryClient.invalidateQueries({ queryKey: ["stock", bar] }),
  });
}

export function MergeForm({ bar, ingredient, onDone, onCancel }: Props) {
  const { id, name, stock } = ingredient;
  const [intoId, setIntoId] = useState("");
  const merge = useRemoval(
    bar,
    async (into_id: string) => {
      const { name: kept } = await unwrap(mergeIngredient({ path: { ingredient_id: id }, body: { into_id } }));
      return t`${name} was merged into ${kept}.`;
    },
    onDone,
  );
  return (
    <Loaded query={useIngredients(bar)} label={t`Loading stock`}>
      {(all) => {
        const others = all.filter((one) => one.id !== id && one.stock.on_hand.base_unit === stock.on_hand.base_unit);
        return (
          <Form
            submit={t`Merge`}
            look="danger"
            status={merge}
            isDisabled={!others.some((one) => one.id === intoId)}
            actions={<Button onClick={onCancel}>{t`Cancel`}</Button>}
            onSubmit={() => merge.mutate(intoId)}
          >
            <Select
              label={t`Ingredient to keep`}
              value={intoId}
              options={[["", "–"], ...others.map((one) => [one.id, one.name] as const)]}
              onChange={setIntoId}
            />
            <p>
              {t`It takes over the drinks, stock, open orders and barcodes of ${name}, and gets the stricter allergens and ABV of the two. This can’t be undone.`}
            </p>
          </Form>
        );
      }}
    </Loaded>
  );
}

export function RemoveForm({ bar, ingredient: { id, name }, onDone, onCancel }: Props) {
  const remove = useRemoval<void>(
    bar,
    async () => {
      await unwrap(removeIngredient({ path: { ingredient_id: id } }));
      return t`${name} was removed.`;
    },
    onDone,
  );
  // The server also checks substitutes, options and open orders, but names them only in English.
  const products = useQuery({
    queryKey: ["drinks", bar, "products"],
    queryFn: () => unwrap(listProducts({ path: { bar } })),
    staleTime: 0,
  }).data?.items;
  const drinks = products?.filter(({ recipe }) => recipe.some((line) => line.ingredient_id === id)) ?? [];
  const batches = useIngredients(bar).data?.filter((one) =>
    one.batch_recipe?.lines.some((line) => line.ingredient_id === id),
  );
  const names = joinNames([...drinks, ...(batches ?? [])].map((one) => one.name));
  return (
    <Form
      submit={t`Remove ingredient`}
      look="danger"
      status={remove}
      isDisabled={names !== ""}
      actions={<Button onClick={onCancel}>{t`Cancel`}</Button>}
      onSubmit={() => remove.mutate()}
    >
      {names === "" ? (
        <p>{t`Its stock is written off, and it leaves all lists. Past reports keep it. This can’t be undone.`}</p>
      ) : (
        <Notice tone="warn">{t`${name} is used in ${names}. Change those recipes first, or merge it instead.`}</Notice>
      )}
    </Form>
  );
}
