import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Button } from "~/components/button";
import { Field, Select } from "~/components/field";
import { showFailure } from "~/components/staff/failure-toast";
import { FieldRow, Form } from "~/components/staff/form";
import { List, ListRow } from "~/components/staff/list";
import { Section } from "~/components/staff/section";
import { useUndoToast } from "~/components/staff/undo-toast";
import { describeAlcohol } from "~/lib/label";
import { useDeclareStrength, type StrengthAnswer } from "../shelf/api";
import { isFood, listChoices, permilleOf } from "../shelf/bottle-fields";
import type { Kind } from "../shelf/groups";
import type { StrengthQuestion } from "./questions";

interface StrengthsProps {
  bar: string;
  questions: readonly StrengthQuestion[];
  kinds: readonly Kind[];
}

/** Asks what a bottle is, and how strong, where its name does not say. */
export function Strengths({ questions, ...props }: StrengthsProps) {
  if (questions.length === 0) return null;
  return (
    <Section title={t`Kind and ABV`} hint={t`No classic uses these yet. Tap a name if its label says something else.`}>
      <List>
        {questions.map((question) => (
          <StrengthRow key={question.id} {...props} question={question} />
        ))}
      </List>
    </Section>
  );
}

function StrengthRow({ bar, kinds, question }: Omit<StrengthsProps, "questions"> & { question: StrengthQuestion }) {
  const { id, name, usual } = question;
  const [isOpen, setIsOpen] = useState(false);
  const [choice, setChoice] = useState("");
  const [abv, setAbv] = useState("");
  const declare = useDeclareStrength(id);
  const confirm = useUndoToast(bar);
  const kind = kinds.find((known) => known.id === choice)?.id;
  const asksAbv = !isFood(choice, kinds);
  // The row is gone by the time the shelf has reloaded, so the callbacks of `mutate` would not run.
  const save = (answer: StrengthAnswer) =>
    void declare
      .mutateAsync(answer)
      .then(
        () =>
          confirm(t`${question.name}: saved.`, () => declare.mutateAsync({ permille: null, kind: answer.kind && "" })),
        showFailure,
      );
  const toggle = () => setIsOpen(!isOpen);
  const button =
    usual === null ? (
      <Button onClick={toggle}>{t`Choose its kind`}</Button>
    ) : (
      <Button
        disabled={declare.isPending}
        onClick={() => save({ permille: usual.abvPermille, isEstimate: usual.isEstimate })}
      >
        {t({ message: "Matches", context: "the label on a bottle" })}
      </Button>
    );
  return (
    <ListRow
      title={name}
      detail={
        usual === null
          ? t`Unknown kind`
          : `${usual.kind} · ${describeAlcohol(usual.abvPermille, false, usual.isEstimate)}`
      }
      target={{ onAction: toggle }}
      end={!isOpen && button}
    >
      {isOpen && (
        <Form
          submit={t`Save`}
          look="secondary"
          isDisabled={declare.isPending}
          onClick={(event) => event.stopPropagation()} // A tap beside a field must not close the row.
          onSubmit={() => save({ permille: asksAbv ? permilleOf(abv) : 0, kind })}
        >
          <FieldRow>
            {usual === null && (
              <Select
                label={t`Counts as`}
                value={choice}
                options={[["", t`Choose…`], ...listChoices(kinds)]}
                onChange={setChoice}
              />
            )}
            {asksAbv && (
              <Field
                label={t`ABV (%)`}
                type="number"
                required
                min={0}
                max={100}
                step="any"
                value={abv}
                onChange={(event) => setAbv(event.currentTarget.value)}
              />
            )}
          </FieldRow>
        </Form>
      )}
    </ListRow>
  );
}
