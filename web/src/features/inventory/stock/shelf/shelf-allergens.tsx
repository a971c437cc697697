import { plural, t } from "@lingui/core/macro";
import { useState } from "react";
import { Button } from "~/components/button";
import { Chip, Chips } from "~/components/chips";
import { Dialog } from "~/components/dialog";
import { Field } from "~/components/field";
import { Form } from "~/components/staff/form";
import { LabelQuestion } from "~/components/staff/label-question";
import { Disclosure } from "~/components/staff/section";
import { useUndoToast } from "~/components/staff/undo-toast";
import { Notice } from "~/components/states";
import { ALLERGENS, describeAllergens } from "~/lib/allergens";
import { formatAbv } from "~/lib/label";
import { joinNames } from "~/lib/lists";
import { questionsOf, useDeclare, type Unchecked, type Undo } from "./allergens-api";
import { useShelf } from "./api";

const NAMES_SHOWN_MAX = 3;

/** The allergens that the host has read on each label, by ingredient id. */
type Answers = Readonly<Record<string, readonly string[] | null>>;

/** The ABVs that the host has corrected, in percent as typed, by ingredient id. */
type Strengths = Readonly<Record<string, string>>;

interface ShelfAllergensProps {
  bar: string;
  unchecked: readonly Unchecked[];
}

export function describeAllergenSource(): string {
  return t`Allergens and strength in this library are model-labelled: an AI model wrote them. Check them against your bottles.`;
}

/** The host also checks the ABV, which may be the kind's typical one and not the brand's. */
export function nameWithStrength({ name, abv_permille: abv }: Unchecked): string {
  return abv ? `${name} ${formatAbv(abv)}` : name;
}

/** Whether to ask about labels before adding classics. */
export function needsAllergenStep({ unchecked }: Pick<ShelfAllergensProps, "unchecked">): boolean {
  return unchecked.some((item) => item.has_label);
}

function corrected(item: Unchecked, strengths: Strengths): Unchecked {
  const typed = strengths[item.ingredient_id];
  return typed ? { ...item, abv_permille: Math.round(Number(typed) * 10) } : item;
}

/** Returns what to declare: the host's answers, and the produce that has no label to ask about. */
export function declarationsOf(unchecked: readonly Unchecked[], answers: Answers, strengths: Strengths = {}) {
  return unchecked.flatMap((item) => {
    const allergens = item.has_label ? answers[item.ingredient_id] : item.typical_allergens;
    const abv = corrected(item, strengths).abv_permille;
    return allergens || abv !== item.abv_permille ? { item, abv, allergens: allergens ?? null } : [];
  });
}

/** Tells an owner how many drinks the guests' allergy filters hide, and opens the questions. */
export function ShelfAllergens({ bar, isOnlyIfHidden }: { bar: string; isOnlyIfHidden?: boolean }) {
  const [isOpen, setIsOpen] = useState(false);
  const shelf = useShelf(bar).data;
  const unchecked = shelf === undefined ? [] : questionsOf(shelf);
  const count = shelf?.hidden_drink_count ?? 0;
  const labelled = unchecked.filter((item) => item.has_label);
  const listed = (labelled.length > 0 ? labelled : unchecked).map(({ name }) => name);
  const names = joinNames(listed, NAMES_SHOWN_MAX);
  const close = () => setIsOpen(false);
  const confirm = useUndoToast(bar);
  const onSaved = (undos: Undo[]) => {
    close();
    if (undos.length > 0) confirm(t`Labels saved.`, () => Promise.all(undos.map((undo) => undo())));
  };
  return (
    <>
      {(isOnlyIfHidden ? count : listed.length) > 0 && (
        <Notice tone="accent">
          <p>
            {count > 0 && (
              <strong>
                {plural(count, { one: "Allergy filters hide # drink.", other: "Allergy filters hide # drinks." })}{" "}
              </strong>
            )}
            {t`Allergens not declared: ${names}`}
          </p>
          <Button aria-haspopup="dialog" onClick={() => setIsOpen(true)}>{t`Check allergens`}</Button>
        </Notice>
      )}
      {isOpen && <AllergenStep {...{ bar, unchecked }} confirm={t`Confirm`} onContinue={onSaved} onClose={close} />}
    </>
  );
}

interface AllergenStepProps extends ShelfAllergensProps {
  confirm?: string;
  onContinue(undos: Undo[]): void;
  onClose(): void;
}

/** Asks about each label. Nothing starts selected: the library's allergens count only once the host confirms them. */
export function AllergenStep({ confirm, onContinue, onClose, ...props }: AllergenStepProps) {
  const [answers, setAnswers] = useState<Answers>({});
  const [strengths, setStrengths] = useState<Strengths>({});
  const declare = useDeclare(props.bar);
  const labelled = props.unchecked.filter((item) => item.has_label);
  const known = labelled.filter((item) => item.typical_allergens !== null);
  const unknown = labelled.filter((item) => item.typical_allergens === null);
  const isAnswered = (item: Unchecked) => Boolean(answers[item.ingredient_id]);
  const isAll = known.every(isAnswered);
  const alcoholic = labelled.filter((item) => item.abv_permille);
  const isSkipping = labelled.length > 0 && declarationsOf(labelled, answers, strengths).length === 0;
  const select = (items: readonly Unchecked[], isSelected: boolean) => {
    const entries = items.map((item) => [item.ingredient_id, isSelected ? item.typical_allergens : null] as const);
    setAnswers({ ...answers, ...Object.fromEntries(entries) });
  };
  return (
    <Dialog title={t`Check allergens`} onClose={onClose}>
      <Form
        isPinned
        status={declare}
        submit={isSkipping ? t`Skip for now` : (confirm ?? t`Confirm and add drinks`)}
        look={isSkipping ? "secondary" : "primary"}
        actions={
          known.length > 0 && (
            <Button onClick={() => select(known, !isAll)}>{isAll ? t`Clear selection` : t`All labels match`}</Button>
          )
        }
        onSubmit={() => declare.mutate(declarationsOf(props.unchecked, answers, strengths), { onSuccess: onContinue })}
      >
        {labelled.length === 0 && <p>{t`Fresh and home-made ingredients have no label to check.`}</p>}
        {known.length > 0 && (
          <>
            <p>{describeAllergenSource()}</p>
            <Chips legend={t`Select those whose labels match`}>
              {known.map((item) => (
                <Chip
                  key={item.ingredient_id}
                  label={nameWithStrength(corrected(item, strengths))}
                  hint={describeAllergens(item.typical_allergens ?? [], ALLERGENS) || t`No allergens`}
                  checked={isAnswered(item)}
                  onChange={() => select([item], !isAnswered(item))}
                />
              ))}
            </Chips>
            <p>{t`Enter other allergens on that bottle.`}</p>
          </>
        )}
        {alcoholic.length > 0 && (
          <Disclosure title={t`Correct ABV`}>
            {alcoholic.map(({ ingredient_id: id, name, abv_permille: abv }) => (
              <Field
                key={id}
                label={t`${name}: ABV (%)`}
                type="number"
                min={0}
                max={100}
                step="any"
                value={strengths[id] ?? String((abv ?? 0) / 10)}
                onChange={(event) => setStrengths({ ...strengths, [id]: event.currentTarget.value })}
              />
            ))}
          </Disclosure>
        )}
        {unknown.map(({ ingredient_id: id, name }) => (
          <LabelQuestion
            key={id}
            name={name}
            value={answers[id] ?? null}
            onChange={(allergens) => setAnswers({ ...answers, [id]: allergens })}
          />
        ))}
        {labelled.some((item) => item.newUnit) && <p>{t`Confirmed garnishes join your shelf.`}</p>}
      </Form>
    </Dialog>
  );
}
