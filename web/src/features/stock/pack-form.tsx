import { t } from "@lingui/core/macro";
import { useState, type FormEvent } from "react";
import { Button } from "~/components/button";
import { Field } from "~/components/field";
import { Notice } from "~/components/states";
import { showToast } from "~/components/toasts";
import { moneyForField } from "~/lib/money";
import { ApiProblem, describeError } from "~/lib/problem";
import { lastSeen } from "~/lib/save-change";
import { useChangeIngredient, useCurrency, type Ingredient } from "./api";
import { changedPack } from "./pack";
import styles from "./stock.module.css";
import { amountInput } from "./typed-amount";

interface PackFormProps {
  bar: string;
  /** The ingredient as it was when the form was opened. */
  opened: Ingredient;
  onDone(): void;
}

/** In what an ingredient is bought: stocktakes count in it, recipes may name it, and it has a price. */
export function PackForm(props: PackFormProps) {
  const currency = useCurrency(props.bar);
  return currency === undefined ? null : <KnownPackForm {...props} currency={currency} />;
}

function KnownPackForm({ bar, opened, currency, onDone }: PackFormProps & { currency: string }) {
  const { pack } = opened;
  const priceMinor = pack?.price_minor ?? null;
  const [unit, setUnit] = useState(pack?.unit ?? "");
  const [holds, setHolds] = useState(pack?.holds.amount ?? "");
  const openedPrice = priceMinor === null ? "" : moneyForField(priceMinor, currency);
  const [price, setPrice] = useState(openedPrice);
  const change = useChangeIngredient(bar);
  const problem = change.error instanceof ApiProblem ? change.error : undefined;

  const submit = (event: FormEvent) => {
    event.preventDefault();
    const seen = lastSeen(opened, change.error);
    const changed = changedPack(
      opened,
      seen,
      { unit: unit.trim(), holds: holds.trim().replace(",", "."), price: price.trim() },
      openedPrice,
    );
    if (changed === null) return onDone();
    change.mutate(
      { ingredient: seen, ...changed },
      {
        onSuccess: () => {
          showToast(t`${opened.name}: saved.`);
          onDone();
        },
      },
    );
  };

  return (
    <form className={styles.form} onSubmit={submit}>
      <Field
        label={t`Purchase unit`}
        maxLength={16}
        placeholder={t`bottle, can, kg, piece`}
        value={unit}
        autoComplete="off"
        error={problem?.messageAt("/pack/unit")}
        onChange={(event) => setUnit(event.currentTarget.value)}
      />
      <div className={styles.pair}>
        <Field
          label={t`Pack size (${opened.unit})`}
          {...amountInput(opened.unit)}
          required={unit.trim() !== "" && unit.trim() !== opened.unit}
          value={unit.trim() === opened.unit ? "1" : holds}
          disabled={unit.trim() === opened.unit}
          onChange={(event) => setHolds(event.currentTarget.value)}
        />
        <Field
          label={t`Pack cost (${currency})`}
          inputMode="decimal"
          placeholder={t`Optional`}
          value={price}
          autoComplete="off"
          error={problem?.messageAt("/pack/price")}
          onChange={(event) => setPrice(event.currentTarget.value)}
        />
      </div>
      {change.isError && problem?.errors.length !== 1 && <Notice tone="bad">{describeError(change.error)}</Notice>}
      <Button type="submit" disabled={change.isPending}>
        {t`Save pack details`}
      </Button>
    </form>
  );
}
