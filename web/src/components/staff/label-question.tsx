import { t } from "@lingui/core/macro";
import { Chip, Chips } from "~/components/chips";
import { Disclosure } from "~/components/staff/section";
import { ALLERGENS, describeAllergens, nameAllergen } from "~/lib/allergens";

interface LabelQuestionProps {
  name: string;
  /** Null until the host has answered. */
  value: readonly string[] | null;
  /** The allergens that such a bottle usually has. They are offered first, and ticked along with any other. */
  typical?: readonly string[] | null | undefined;
  onChange(value: readonly string[] | null): void;
}

/** Asks for the allergens on a bottle's label. */
export function LabelQuestion({ name, value, typical, onChange }: LabelQuestionProps) {
  const isFree = value?.length === 0;
  const selected = value ?? [];
  const toggle = (allergen: string) => {
    // A host who has just read "Contains milk" and ticks nuts means both.
    const ticked = value ?? (typical?.includes(allergen) ? [] : (typical ?? []));
    const next = ticked.includes(allergen) ? ticked.filter((other) => other !== allergen) : [...ticked, allergen];
    onChange(next.length > 0 ? next : null);
  };
  const chipOf = (allergen: string) => (
    <Chip
      key={allergen}
      label={nameAllergen(allergen)}
      checked={selected.includes(allergen)}
      onChange={() => toggle(allergen)}
    />
  );
  return (
    <div>
      <Chips legend={t`What does the label of ${name} say?`}>
        {typical?.map(chipOf)}
        <Chip label={t`No allergens`} checked={isFree} onChange={() => onChange(isFree ? null : [])} />
      </Chips>
      <Disclosure title={describeAllergens(selected, ALLERGENS) || t`It lists allergens`}>
        <Chips legend={name}>{ALLERGENS.filter((allergen) => !typical?.includes(allergen)).map(chipOf)}</Chips>
      </Disclosure>
    </div>
  );
}
