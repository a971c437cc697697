import { t } from "@lingui/core/macro";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { setIngredientKind } from "~/client/sdk.gen";
import type { SetIngredientKindData } from "~/client/types.gen";
import { Button } from "~/components/button";
import { Select } from "~/components/field";
import { showFailure } from "~/components/staff/failure-toast";
import { Check, Form } from "~/components/staff/form";
import { Disclosure } from "~/components/staff/section";
import { useUndoToast } from "~/components/staff/undo-toast";
import { unwrap } from "~/lib/api";
import { sortByName } from "~/lib/formats";
import { useStockLevels } from "~/lib/stock-levels";
import type { Ingredient } from "../api";
import { refreshMenuAndStock } from "~/lib/shelf-additions";
import { useShelf } from "./api";
import styles from "./shelf.module.css";

type Change = SetIngredientKindData["body"];

/** Lets an owner say what a bottle counts as, and when it is poured for drinks that ask for that kind. */
export function BottleKind({ bar, ingredient }: { bar: string; ingredient: Ingredient }) {
  const { id, kind, preference, is_kept: isKept } = ingredient;
  const [chosen, setChosen] = useState<string | null>(null);
  const queryClient = useQueryClient();
  const confirm = useUndoToast(bar);
  const kinds = useShelf(bar).data?.kinds ?? [];
  const poured = (useStockLevels(bar).data ?? [])
    .filter((level) => level.kind === kind && !level.is_kept && (level.state !== "out" || level.ingredient_id === id))
    .toSorted((a, b) => (a.preference ?? 0) - (b.preference ?? 0));
  const send = (body: Change) => unwrap(setIngredientKind({ path: { ingredient_id: id }, body }));
  const change = useMutation({
    mutationFn: async (body: Change) => {
      const before = kind === null ? { kind: "" } : { kind, preference, is_kept: isKept };
      await send(body);
      confirm(t`${ingredient.name}: saved.`, () => send(before));
    },
    onError: showFailure,
    onSettled: () => refreshMenuAndStock(queryClient),
  });
  const kindName = kinds.find((known) => known.id === kind)?.name ?? kind;
  const names = poured.map(({ name }) => name).join(" → ");
  return (
    <div>
      {kind !== null && !isKept && poured.length > 1 && (
        <p className={styles.saved}>
          {t`Pouring order: ${names}`}
          {poured[0]?.ingredient_id !== id && (
            <Button
              disabled={change.isPending}
              onClick={() => change.mutate({ preference: 1 })}
            >{t`Pour first`}</Button>
          )}
        </p>
      )}
      {kind !== null && (
        <Check
          checked={(change.isPending ? change.variables.is_kept : null) ?? isKept}
          onChange={() => change.isPending || change.mutate({ is_kept: !isKept })}
        >
          {t`Keep for drinks that name it`}
        </Check>
      )}
      <Disclosure title={kindName === null ? t`Choose its kind` : t`Counts as ${{ ingredient: kindName }}`}>
        {/* Arrow keys change a select at each step, and the bottle must not be poured as each kind on the way. */}
        <Form
          submit={t`Change kind`}
          look="secondary"
          isDisabled={chosen === null || change.isPending}
          onSubmit={() => change.mutate({ kind: chosen }, { onSuccess: () => setChosen(null) })}
        >
          <Select
            label={t`Counts as`}
            value={chosen ?? kind ?? ""}
            options={[["", "–"], ...sortByName(kinds).map((known) => [known.id, known.name] as const)]}
            onChange={setChosen}
          />
        </Form>
      </Disclosure>
    </div>
  );
}
