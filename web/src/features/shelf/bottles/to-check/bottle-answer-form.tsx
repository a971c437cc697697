import { t } from "@lingui/core/macro";
import { useState } from "react";
import type { BottleQuestionAnswer } from "~/client/types.gen";
import { Button } from "~/components/button";
import { Form } from "~/components/staff/form";
import { LabelQuestion } from "~/components/staff/label-question";
import { useKinds } from "~/lib/kinds";
import { AbvField } from "~/features/inventory/stock/abv-field";
import { permilleOf } from "../bottle-fields";
import { NamePicker } from "~/features/inventory/stock/links/counts-as-picker";
import type { Named } from "~/features/inventory/stock/links/counts-as-api";
import { usualAnswer, type Answer } from "./ranked-api";
import styles from "./to-check.module.css";

interface BottleAnswerFormProps {
  bar: string;
  bottle: BottleQuestionAnswer;
  isPending: boolean;
  onSubmit(answer: Answer): void;
}

/** Takes an answer that differs from the usual one. Allergens are declared only if the host has ticked an answer. */
export function BottleAnswerForm({ bar, bottle, isPending, onSubmit }: BottleAnswerFormProps) {
  const { kind: likely, asks_kind: asksKind, abv_permille: permille } = bottle;
  const [kind, setKind] = useState<Named | null>(
    likely === null ? null : { id: likely, name: bottle.kind_name ?? likely },
  );
  const [allergens, setAllergens] = useState<readonly string[] | null>(
    bottle.is_declared ? bottle.typical_allergens : null,
  );
  const [abv, setAbv] = useState("");
  // A strength and allergens that come from the likeliest kind do not hold for another.
  const isLikely = (kind?.id ?? null) === likely;
  const chosen = useKinds(bar).data?.kinds.find(({ id }) => id === kind?.id);
  const keepsAbv = isLikely || bottle.has_own_abv;
  const knownAbv = keepsAbv ? permille : (chosen?.usual_abv_permille ?? null);
  const isEstimate = keepsAbv ? bottle.abv_is_estimate : Boolean(knownAbv);
  const answer = {
    ...usualAnswer(bottle),
    abv_permille: knownAbv,
    abv_is_estimate: isEstimate,
    ...(abv !== "" && { abv_permille: permilleOf(abv), abv_is_estimate: false }),
    allergens: allergens as Answer["allergens"],
    ...(asksKind && kind !== null && { kind: kind.id }),
  };
  if (asksKind && kind === null)
    return (
      // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-static-element-interactions -- it only keeps the row open
      <div className="stack" onClick={(event) => event.stopPropagation()}>
        <NamePicker bar={bar} baseUnit={bottle.base_unit} except={[bottle.name]} onPick={setKind} />
        <Button onClick={() => setKind({ id: "", name: bottle.name })}>{t`Nothing else is like it`}</Button>
      </div>
    );
  return (
    <Form
      submit={t`Save`}
      look="secondary"
      isDisabled={isPending || (!asksKind && allergens === null && abv === "")}
      onClick={(event) => event.stopPropagation()} // A tap beside a field must not close the row.
      onSubmit={() => onSubmit(answer)}
    >
      {asksKind && kind !== null && (
        <div className={styles.chosen}>
          <strong>{kind.id === "" ? t`Nothing else is like it` : t`Counts as ${{ name: kind.name }}`}</strong>
          <Button look="quiet" onClick={() => setKind(null)}>{t`Change`}</Button>
        </div>
      )}
      {bottle.base_unit === "ul" && (knownAbv !== 0 || asksKind) && (
        <AbvField
          value={abv}
          {...(knownAbv !== null && { placeholder: String(knownAbv / 10), estimatePermille: isEstimate && knownAbv })}
          onChange={(event) => setAbv(event.currentTarget.value)}
        />
      )}
      <LabelQuestion
        name={bottle.name}
        value={allergens}
        typical={isLikely ? bottle.typical_allergens : chosen?.usual_allergens}
        onChange={setAllergens}
      />
    </Form>
  );
}
