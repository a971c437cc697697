import { t } from "@lingui/core/macro";
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { Field } from "~/components/field";
import { DrinksInProgress } from "~/components/staff/drinks-in-progress";
import { Segments } from "~/components/staff/filter-bar";
import { Check, FieldGroup, Form } from "~/components/staff/form";
import { IncludesOpened } from "~/components/staff/includes-opened";
import { showToast } from "~/components/toasts";
import { useCountGuard } from "~/lib/count-guard";
import { useEdited } from "~/lib/form-state";
import { ChangedMeanwhile, describeError } from "~/lib/problem";
import { lastSeen } from "~/lib/save-change";
import {
  useChangeIngredient,
  useDeclareContents,
  useDefaultThreshold,
  useRecordMovement,
  type Ingredient,
  type MovementKind,
} from "./api";
import {
  changedDetails,
  contentsOf,
  declarationOf,
  detailsOf,
  type Contents,
  type Details,
} from "./ingredient-details";
import { AboutFields, AlertFields, ContentsFields, PackFields } from "./ingredient-fields";
import { AmountFields } from "./ingredient-lines";
import { describeIngredient } from "./level";
import { describeKept } from "./movement-words";
import { RecountNotice, useStockCheck } from "./stock-check";
import { readAmount } from "./typed-amount";

interface IngredientFormProps {
  bar: string;
  ingredient: Ingredient;
  currency: string;
  /** Only owners declare allergens. */
  isOwner: boolean;
  onDone(): void;
}

interface TypedMovement {
  kind: MovementKind;
  amount: string;
  unit: string;
  reason: string;
  excludesOpened?: boolean;
}

/**
 * One form for an ingredient's settings, its declaration and a stock movement. These are three requests, sent in that
 * order and only if edited. A part that was saved is not sent again when a later one fails.
 */
export function IngredientForm({ bar, ingredient, currency, isOwner, onDone }: IngredientFormProps) {
  // Each part keeps the ingredient as it was at its first edit, to detect a concurrent change on saving.
  const [details, setDetails] = useEdited({ opened: ingredient, typed: detailsOf(ingredient, currency) });
  const [contents, setContents] = useEdited<{ opened: Ingredient; typed?: Contents }>({ opened: ingredient });
  const [movement, setMovement] = useState<TypedMovement>({
    kind: "receive",
    amount: "",
    unit: ingredient.unit,
    reason: "",
  });
  const [change, declare, record] = [useChangeIngredient(bar), useDeclareContents(bar), useRecordMovement(bar)];
  const defaultThreshold = useDefaultThreshold(bar);
  const [wasTracked] = useState(ingredient.tracking === "exact");
  const isTracked = details.typed.tracking === "exact";
  const { kind } = movement;
  const line = { ingredient_id: ingredient.id, amount: readAmount(movement.amount), unit: movement.unit };
  const isMoving = isTracked && line.amount !== "";
  const check = useStockCheck(
    bar,
    isMoving && kind !== "waste" ? { kind: kind === "count" ? "stocktake" : "delivery", lines: [line] } : null,
  );

  const save = useMutation({
    mutationFn: async () => {
      const seen = lastSeen(details.opened, change.error);
      const patch = changedDetails(details.opened, seen, details.typed, currency);
      if (Object.keys(patch).length > 0) {
        const saved = await change.mutateAsync({ ingredient: seen, ...patch });
        setDetails({ opened: saved, typed: detailsOf(saved, currency) });
      }
      if (contents.typed !== undefined) {
        const known = lastSeen(contents.opened, declare.error);
        setContents({ opened: await declare.mutateAsync({ ingredient: known, ...declarationOf(contents.typed) }) });
      }
      const stated = kind === "receive" && movement.excludesOpened && { includes_opened: false };
      const moved =
        isMoving && (await record.mutateAsync({ ...line, kind, reason: movement.reason.trim(), ...stated }));
      // Set the alert level after the movement, or the empty stock would raise an alert.
      const hasNoLevel = details.typed.alertAmount === "" && details.opened.threshold_source !== "owner";
      if (isTracked && !wasTracked && hasNoLevel) await defaultThreshold.mutateAsync(ingredient);
      return moved && kind === "count" && moved.delta_base === 0;
    },
    onSuccess: (isKept) => {
      const { name } = details.typed;
      showToast(isKept ? `${name}: ${describeKept(ingredient.stock.on_hand)}` : t`${details.typed.name}: saved.`);
      onDone();
    },
  });
  const guard = useCountGuard(ingredient.stock.on_hand.base);
  const editMovement = (typed: TypedMovement) => {
    if (typed.amount !== movement.amount || typed.kind !== kind) guard.onEdit();
    setMovement(typed);
  };
  const checkAndSave = () => void check.before(() => save.mutate());
  const errorOf = ({ error }: { error: unknown }) => (error === save.error ? error : null);
  const theirs = errorOf(declare);
  const typedContents = contents.typed ?? contentsOf(contents.opened);
  const edit = (edits: Partial<Details>) => setDetails({ ...details, typed: { ...details.typed, ...edits } });
  const fields = { ...details, error: errorOf(change), onChange: edit };
  return (
    <Form
      isPinned
      submit={check.question ? t`Save anyway` : t`Save`}
      status={save}
      notice={guard.isOutdated ? <RecountNotice /> : check.question}
      failure={
        theirs instanceof ChangedMeanwhile &&
        `${describeError(theirs)} ${describeIngredient(theirs.current as Ingredient)}`
      }
      onSubmit={() => (isMoving && kind === "count" ? guard.before(checkAndSave) : checkAndSave())}
    >
      {isTracked ? (
        <>
          <MovementFields ingredient={ingredient} typed={movement} error={errorOf(record)} onChange={editMovement} />
          {kind === "count" && <DrinksInProgress bar={bar} />}
          <AlertFields {...fields} />
        </>
      ) : (
        <Check checked={details.typed.is_out} onChange={(event) => edit({ is_out: event.currentTarget.checked })}>
          {t`Out of stock`}
        </Check>
      )}
      <FieldGroup legend={t`Details`}>
        <AboutFields {...fields} />
        <PackFields {...fields} currency={currency} />
      </FieldGroup>
      <FieldGroup legend={t`Allergens and alcohol`}>
        {isOwner ? (
          <ContentsFields
            opened={contents.opened}
            typed={typedContents}
            onChange={(edits) => setContents({ ...contents, typed: { ...typedContents, ...edits } })}
          />
        ) : (
          <p>{describeIngredient(ingredient)}</p>
        )}
      </FieldGroup>
    </Form>
  );
}

interface MovementFieldsProps {
  ingredient: Ingredient;
  typed: TypedMovement;
  error: unknown;
  onChange(typed: TypedMovement): void;
}

function MovementFields({ ingredient, typed, error, onChange }: MovementFieldsProps) {
  return (
    <>
      <Segments
        label={t`Stock action`}
        value={typed.kind}
        onChange={(kind) => onChange({ ...typed, kind })}
        options={[
          ["receive", t`Received`],
          ["waste", t`Wasted`],
          ["count", t`Counted`],
        ]}
      />
      <AmountFields
        ingredient={ingredient}
        label={typed.kind === "count" ? t`Quantity on hand` : t`Quantity`}
        amount={typed.amount}
        unit={typed.unit}
        isRequired={false}
        pointer=""
        error={error}
        onChange={(edits) => onChange({ ...typed, ...edits })}
      />
      {typed.kind === "receive" && typed.amount !== "" && (
        <IncludesOpened
          name={ingredient.name}
          ahead={ingredient.stock.received_ahead}
          isExcluded={typed.excludesOpened}
          onChange={(excludesOpened) => onChange({ ...typed, excludesOpened })}
        />
      )}
      {typed.amount !== "" && (
        <Field
          label={t`Note`}
          maxLength={280}
          value={typed.reason}
          placeholder={t`Optional`}
          onChange={(event) => onChange({ ...typed, reason: event.currentTarget.value })}
        />
      )}
    </>
  );
}
