import { t } from "@lingui/core/macro";
import { Button } from "~/components/button";
import { Chip, Chips } from "~/components/chips";
import { Dialog } from "~/components/dialog";
import { Form } from "~/components/staff/form";
import { Disclosure } from "~/components/staff/section";
import { describeAllergens } from "~/lib/allergens";
import { joinNames } from "~/lib/lists";
import { isTicked, type Draft, type Kind } from "./shelf-draft";

export function describeAllergenSource(): string {
  return t`Allergens and strength in this library are model-labelled: an AI model wrote them. Check them against your bottles.`;
}

interface ShelfAllergensProps {
  kinds: readonly Kind[];
  draft: Draft;
  onChange(checked: readonly string[]): void;
}

function undeclaredOf(kinds: readonly Kind[], draft: Draft): Kind[] {
  const undeclared = kinds.filter((kind) => isTicked(draft, kind) && !kind.allergens_declared);
  // Kinds that share an ingredient, such as limes and lime juice, need only one declaration.
  const firstWith = (name: string) => undeclared.find(({ ingredients }) => ingredients.includes(name));
  return undeclared.filter(
    (kind) => kind.ingredients.length === 0 || kind.ingredients.some((name) => firstWith(name) === kind),
  );
}

/** The ids of the selected kinds whose typical allergens the host can confirm. */
export function checkableIds(kinds: readonly Kind[], draft: Draft): string[] {
  return undeclaredOf(kinds, draft).flatMap(({ id, typical_allergens: typical }) => (typical === null ? [] : id));
}

/** Whether to ask before adding classics. A host is asked until the bar has both a classic and a declared bottle. */
export function needsAllergenStep(
  { kinds, classics }: { kinds: readonly Kind[]; classics: readonly { listed: boolean }[] },
  draft: Draft,
): boolean {
  const isSetUp = classics.some(({ listed }) => listed) && kinds.some((kind) => kind.allergens_declared);
  return !isSetUp && checkableIds(kinds, draft).some((id) => !draft.checked.includes(id));
}

export function ShelfAllergens(props: ShelfAllergensProps) {
  if (undeclaredOf(props.kinds, props.draft).length === 0) return null;
  return (
    <Disclosure title={t`Check allergens`}>
      <AllergenChecks {...props} />
    </Disclosure>
  );
}

/** The last step of setting up a home bar. Nothing starts selected, so skipping it declares nothing. */
export function AllergenStep({
  onContinue,
  onClose,
  ...props
}: ShelfAllergensProps & { onContinue(): void; onClose(): void }) {
  const ids = checkableIds(props.kinds, props.draft);
  const checkedCount = ids.filter((id) => props.draft.checked.includes(id)).length;
  const isAll = checkedCount === ids.length;
  return (
    <Dialog title={t`Check allergens`} onClose={onClose}>
      <Form
        isPinned
        submit={checkedCount === 0 ? t`Skip for now` : t`Confirm and add drinks`}
        look={checkedCount === 0 ? "secondary" : "primary"}
        actions={
          <Button onClick={() => props.onChange(isAll ? [] : ids)}>
            {isAll ? t`Clear selection` : t`All labels match`}
          </Button>
        }
        onSubmit={onContinue}
      >
        <AllergenChecks {...props} />
      </Form>
    </Dialog>
  );
}

/** The library's allergens become the bar's declaration only when the host confirms them against the labels. */
function AllergenChecks({ kinds, draft, onChange }: ShelfAllergensProps) {
  const undeclared = undeclaredOf(kinds, draft);
  const varying = joinNames(undeclared.filter((kind) => kind.typical_allergens === null).map(({ name }) => name));
  const { checked } = draft;
  return (
    <>
      <p>
        {describeAllergenSource()} {t`Until you do, guests see that allergens are not declared.`}
      </p>
      <Chips legend={t`Select each one that matches its label`}>
        {undeclared.map(
          ({ id, name, ingredients, typical_allergens: typical }) =>
            typical !== null && (
              <Chip
                key={id}
                label={joinNames(ingredients) || name}
                hint={describeAllergens(typical, typical) || t`No allergens`}
                checked={checked.includes(id)}
                onChange={() => onChange(checked.includes(id) ? checked.filter((one) => one !== id) : [...checked, id])}
              />
            ),
        )}
      </Chips>
      {varying !== "" && <p>{t`Brands differ for ${varying}.`}</p>}
      <p>{t`If a label says something else, declare it under Stock.`}</p>
    </>
  );
}
