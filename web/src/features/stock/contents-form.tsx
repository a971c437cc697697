import { t } from "@lingui/core/macro";
import { useState, type FormEvent } from "react";
import type { DeclarationRequest } from "~/client/types.gen";
import { Button } from "~/components/button";
import { ManyOf } from "~/components/chips";
import { Field } from "~/components/field";
import { Notice } from "~/components/states";
import { showToast } from "~/components/toasts";
import { ALLERGENS, nameAllergen } from "~/lib/allergens";
import { describeContents } from "~/lib/label";
import { ChangedMeanwhile, describeError } from "~/lib/problem";
import { lastSeen } from "~/lib/save-change";
import { useIsOwner } from "~/lib/session";
import { useDeclareContents, type Ingredient } from "./api";
import styles from "./stock.module.css";

const NONE = "none";

export function describeIngredient({ allergens, abv_permille, batch_recipe }: Ingredient): string {
  const known = batch_recipe?.known_allergens ?? allergens ?? [];
  return describeContents({ allergens: known, allergens_incomplete: !allergens, abv_permille });
}

/** "No allergens" is a declaration, and no mark at all is not. */
function declared(marked: readonly string[]): DeclarationRequest["allergens"] {
  return marked.length === 0 ? null : ALLERGENS.filter((one) => marked.includes(one));
}

/** The allergens and the alcohol of one ingredient, from which those of every drink with it follow. */
export function ContentsForm({ bar, opened, onDone }: { bar: string; opened: Ingredient; onDone(): void }) {
  const { abv_permille: permille = null, allergens } = opened.batch_recipe?.declared ?? opened;
  const [abv, setAbv] = useState(permille === null ? "" : String(permille / 10));
  const [marked, setMarked] = useState(allergens?.length === 0 ? [NONE] : (allergens ?? []));
  const declare = useDeclareContents(bar);
  if (!useIsOwner(bar)) return <p>{describeIngredient(opened)}</p>;

  const submit = (event: FormEvent) => {
    event.preventDefault();
    declare.mutate(
      {
        ingredient: lastSeen(opened, declare.error),
        abv_permille: abv === "" ? null : Math.round(Number(abv) * 10),
        allergens: declared(marked),
      },
      {
        onSuccess: (saved) => {
          showToast(t`${saved.name}: saved.`);
          onDone();
        },
      },
    );
  };

  return (
    <form className={styles.form} onSubmit={submit}>
      {opened.batch_recipe && (
        <p>
          <strong>{describeIngredient(opened)}</strong>
          <br />
          {t`This follows from the batch recipe. Anything you declare below is added to it.`}
        </p>
      )}
      <ManyOf<string>
        legend={t`Allergens`}
        value={marked}
        options={[[NONE, t`No allergens`], ...ALLERGENS.map((one) => [one, nameAllergen(one)] as const)]}
        onChange={(now) => setMarked(now.at(-1) === NONE ? [NONE] : now.filter((one) => one !== NONE))}
      />
      {marked.length === 0 && !opened.batch_recipe && (
        <p className={styles.detail}>
          {t`Until you choose, drinks with this ingredient show “Allergens not declared” and allergen filters hide them.`}
        </p>
      )}
      <Field
        label={t`ABV (%)`}
        hint={t`Enter 0 if it contains no alcohol`}
        type="number"
        min={0}
        max={100}
        step={0.1}
        value={abv}
        onChange={(event) => setAbv(event.currentTarget.value)}
      />
      {declare.isError && (
        <Notice tone="bad">
          <p>{describeError(declare.error)}</p>
          {declare.error instanceof ChangedMeanwhile && (
            <p>{describeIngredient(declare.error.current as Ingredient)}</p>
          )}
        </Notice>
      )}
      <Button type="submit" wide disabled={declare.isPending}>
        {t`Save allergens and ABV`}
      </Button>
    </form>
  );
}
