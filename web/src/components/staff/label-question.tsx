import { t } from "@lingui/core/macro";
import { Chip, Chips } from "~/components/chips";
import { Disclosure } from "~/components/staff/section";
import { ALLERGENS, describeAllergens, nameAllergen } from "~/lib/allergens";

interface LabelQuestionProps {
  name: string;
  /** Null until the host has answered. */
  value: readonly string[] | null;
  onChange(value: readonly string[] | null): void;
}

/** Asks for the allergens of a bottle for which the library has no suggestion. */
export function LabelQuestion({ name, value, onChange }: LabelQuestionProps) {
  const isFree = value?.length === 0;
  const selected = value ?? [];
  const toggle = (allergen: string) => {
    const next = selected.includes(allergen) ? selected.filter((other) => other !== allergen) : [...selected, allergen];
    onChange(next.length > 0 ? next : null);
  };
  return (
    <div>
      <Chips legend={t`What does the label of ${name} say?`}>
        <Chip label={t`No allergens`} checked={isFree} onChange={() => onChange(isFree ? null : [])} />
      </Chips>
      <Disclosure title={describeAllergens(selected, ALLERGENS) || t`It lists allergens`}>
        <Chips legend={name}>
          {ALLERGENS.map((allergen) => (
            <Chip
              key={allergen}
              label={nameAllergen(allergen)}
              checked={selected.includes(allergen)}
              onChange={() => toggle(allergen)}
            />
          ))}
        </Chips>
      </Disclosure>
    </div>
  );
}
