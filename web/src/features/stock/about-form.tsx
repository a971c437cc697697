import { t } from "@lingui/core/macro";
import { useState, type FormEvent } from "react";
import { Button } from "~/components/button";
import { Choice, Field, Select } from "~/components/field";
import { Notice } from "~/components/states";
import { showToast } from "~/components/toasts";
import { ApiProblem, describeError } from "~/lib/problem";
import { changesOf, lastSeen } from "~/lib/save-change";
import { useChangeIngredient, useCreateIngredient, type Ingredient } from "./api";
import styles from "./stock.module.css";

/** Units that convert to each other: what is kept in one of them may be kept in another. */
const DIMENSIONS = [
  ["ml", "cl", "l", "oz"],
  ["piece", "leaf", "slice", "sprig"],
  ["g", "kg"],
] as const;

function unitsFor(opened: Ingredient | undefined): [string, string][] {
  const dimension: readonly string[] =
    opened === undefined
      ? DIMENSIONS.flat()
      : (DIMENSIONS.find((units) => (units as readonly string[]).includes(opened.unit)) ?? [opened.unit]);
  return dimension.map((unit) => [unit, unit]);
}

interface AboutFormProps {
  bar: string;
  /** The ingredient as it was when the form was opened; without it a new one is made. */
  opened?: Ingredient | undefined;
  onDone(ingredient: Ingredient): void;
}

/** What an ingredient is called, in what it is kept, and whether anybody counts it. */
export function AboutForm({ bar, opened, onDone }: AboutFormProps) {
  const [name, setName] = useState(opened?.name ?? "");
  const [unit, setUnit] = useState(opened?.unit ?? "ml");
  const [tracking, setTracking] = useState<Ingredient["tracking"]>(opened?.tracking ?? "exact");
  const change = useChangeIngredient(bar);
  const create = useCreateIngredient(bar);
  const attempt = opened === undefined ? create : change;
  const problem = attempt.error instanceof ApiProblem ? attempt.error : undefined;

  const submit = (event: FormEvent) => {
    event.preventDefault();
    const typed = { name: name.trim(), unit, tracking };
    const onSuccess = (saved: Ingredient) => {
      showToast(t`${saved.name}: saved.`);
      onDone(saved);
    };
    if (opened === undefined) return create.mutate(typed, { onSuccess });
    const changed = changesOf(opened, typed);
    if (Object.keys(changed).length === 0) return onDone(opened);
    change.mutate({ ingredient: lastSeen(opened, change.error), ...changed }, { onSuccess });
  };

  return (
    <form className={styles.form} onSubmit={submit}>
      <div className={styles.quantity}>
        <Field
          label={t`Name`}
          required
          maxLength={120}
          placeholder={t`Campari`}
          value={name}
          autoComplete="off"
          error={problem?.messageAt("/name")}
          onChange={(event) => setName(event.currentTarget.value)}
        />
        <Select label={t`Stock unit`} value={unit} options={unitsFor(opened)} onChange={setUnit} />
      </div>
      <Choice
        legend={t`Stock tracking`}
        name="tracking"
        value={tracking}
        onChange={setTracking}
        options={[
          ["exact", t`Tracked`, t`sells out automatically`],
          ["ample", t`Not tracked`, t`available until you mark it out of stock`],
        ]}
      />
      {opened !== undefined && opened.tracking !== "exact" && tracking === "exact" && (
        <p
          className={styles.detail}
        >{t`Enter the quantity on hand next. Until you do, drinks that use it show as sold out.`}</p>
      )}
      {attempt.isError && problem?.errors.length !== 1 && <Notice tone="bad">{describeError(attempt.error)}</Notice>}
      <Button type="submit" look={opened === undefined ? "primary" : "secondary"} wide disabled={attempt.isPending}>
        {opened === undefined ? t`Add ingredient` : t`Save name and unit`}
      </Button>
    </form>
  );
}
