import { t } from "@lingui/core/macro";
import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { getChoices, setChoices } from "~/client/sdk.gen";
import type { ChoicesAnswer } from "~/client/types.gen";
import { Button } from "~/components/button";
import { Form } from "~/components/staff/form";
import { Hint } from "~/components/staff/section";
import { ErrorState, Skeleton } from "~/components/states";
import { showToast } from "~/components/toasts";
import { unwrap } from "~/lib/api";
import { readStored } from "~/lib/storage";
import type { Product } from "./api";
import { CopyGroup } from "./copy-group";
import { useDraft, type Draft } from "./draft";
import { useKept, type Kept } from "./editor-api";
import { GroupFields } from "./group-fields";
import { describeFailure, errorsOf, matching, partsOf } from "./list-parts";
import { choicesRequest, NEW_GROUP, pouredBy, typedGroups, type TypedGroup } from "./typed-choices";

const GROUPS_MAX = 6; // This matches the API's limit.

/** Edits the options that guests can choose for a drink, and their effect on its price and recipe. */
export function ChoicesView({ bar, productId }: { bar: string; productId: string }) {
  const kept = useKept(bar);
  // Do not cache the result: the form is filled only once, and must not start from stale data.
  const choices = useQuery({
    queryKey: ["drinks", bar, "choices", productId],
    queryFn: () => unwrap(getChoices({ path: { product_id: productId } })),
    gcTime: 0,
  });
  const product = kept.data?.products.find(({ id }) => id === productId);
  if (kept.data !== undefined && choices.data !== undefined && product !== undefined)
    return <ChoicesForm key={productId} bar={bar} product={product} kept={kept.data} saved={choices.data} />;
  if (kept.isFetching || choices.isPending) return <Skeleton rows={4} label={t`Loading drinks`} />;
  return (
    <ErrorState
      error={choices.error ?? kept.error}
      onRetry={() => void Promise.all([kept.refetch(), choices.refetch()])}
    />
  );
}

/** A drink's unsaved modifiers, with the drink's version when editing began. */
type ChoicesDraft = Draft<{ groups: TypedGroup[] }, number>;

function ChoicesForm({
  bar,
  product,
  kept,
  saved,
}: {
  bar: string;
  product: Product;
  kept: Kept;
  saved: ChoicesAnswer;
}) {
  const queryClient = useQueryClient();
  const { currency } = product;
  const draftName = `choices.${bar}.${product.id}`;
  const begin = ({ choices, version } = saved): ChoicesDraft => {
    const start = { groups: typedGroups(choices, currency) };
    return { typed: start, start, opened: version };
  };
  const { draft, edit, forget, notice } = useDraft(
    draftName,
    (typed) => Array.isArray(typed.groups),
    begin,
    (first) => withCurrentSizes(first, begin()),
  );
  const { groups } = draft.typed;
  const setGroups = (changed: TypedGroup[]) => edit({ groups: changed });
  useEffect(
    () => () => {
      if (readStored(draftName, Boolean)) showToast(t`The modifiers are not saved yet. Your draft is kept.`);
    },
    [draftName],
  );
  const [copied, setCopied] = useState<TypedGroup | null>(null);
  const all = [...kept.names.values()];
  const save = useMutation({
    mutationFn: (lastError: unknown) => {
      const body = choicesRequest(groups, all);
      return unwrap(setChoices({ path: { product_id: product.id }, headers: matching(draft.opened, lastError), body }));
    },
    onSuccess: (now) => {
      forget(begin(now));
      showToast(t`${product.name}: saved.`);
      void queryClient.invalidateQueries({ queryKey: ["drinks", bar] });
    },
  });
  const inRecipe = product.recipe.flatMap(({ ingredient_id: id }) => kept.names.get(id) ?? []);
  const inGlass = [...new Set([...inRecipe, ...pouredBy(groups.flatMap(({ options }) => options))])];
  const pantry = { currency, all, inRecipe, inGlass, saved: saved.choices };
  return (
    <Form
      isPinned
      submit={t`Save`}
      status={save}
      failure={describeFailure(save.error)}
      onSubmit={() => save.mutate(save.error)}
    >
      <h2>{product.name}</h2>
      {notice}
      <Hint>{t`For a mixer, type its name and an amount such as 150 ml. For a different spirit, a double or no egg, tap ⋯. Price and stock adjust to match.`}</Hint>
      {partsOf(groups, "choices", errorsOf(save.error), setGroups).map((part) => (
        <GroupFields key={part.number} part={part} pantry={pantry} onCopy={() => setCopied(part.value)} />
      ))}
      <div>
        <Button
          disabled={groups.length >= GROUPS_MAX}
          onClick={() => setGroups([...groups, NEW_GROUP])}
        >{t`Add modifier group`}</Button>
      </div>
      {copied !== null && (
        <CopyGroup
          bar={bar}
          group={copied}
          products={kept.products.filter(({ id, status }) => id !== product.id && status !== "archived")}
          ingredients={all}
          onClose={() => setCopied(null)}
        />
      )}
    </Form>
  );
}

/** Sizes are edited in the drink's form, so a draft from before a later edit must not bring its own back. */
function withCurrentSizes(draft: ChoicesDraft, current: ChoicesDraft): ChoicesDraft["typed"] {
  if (draft.opened === current.opened) return draft.typed;
  const sizes = current.typed.groups.filter(({ isSize }) => isSize);
  const others = draft.typed.groups.filter(({ isSize, name }) => !isSize && name !== sizes[0]?.name);
  return { groups: [...sizes, ...others] };
}
