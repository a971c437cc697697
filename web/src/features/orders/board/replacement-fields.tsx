import { t } from "@lingui/core/macro";
import type { ChoiceRequest, OfferedGroupAnswer } from "~/client/types.gen";
import { ManyOf } from "~/components/chips";
import { Field, Select } from "~/components/field";
import { ErrorState } from "~/components/states";
import { selectedOptions } from "~/lib/choices";
import type { OrderNames } from "~/lib/order-names";
import { useReplacements } from "./edits-api";

export interface Replacement {
  product_id: string;
  choices: ChoiceRequest[];
  note: string;
}

interface ReplacementFieldsProps {
  bar: string;
  names: OrderNames;
  value: Replacement;
  onChange(value: Replacement): void;
}

/** The fields for the replacement drink in a swap, with its options and note. */
export function ReplacementFields({ bar, names, value, onChange }: ReplacementFieldsProps) {
  const { data: drinks = [], error, refetch } = useReplacements(bar);
  if (error !== null) return <ErrorState error={error} onRetry={() => void refetch()} />;
  const groups = drinks.find(({ id }) => id === value.product_id)?.choices?.groups ?? [];
  const choose = ({ name, max }: OfferedGroupAnswer, options: string[]) => {
    const others = value.choices.filter(({ group }) => group !== name);
    onChange({ ...value, choices: [...others, { group: name, options: options.slice(-max) }] });
  };
  return (
    <>
      <Select
        label={t`Swap for`}
        value={value.product_id}
        options={[["", t`Choose a drink`], ...drinks.map(({ id, name }) => [id, names.drink(id, name).text] as const)]}
        onChange={(id) => onChange({ ...value, product_id: id, choices: [] })}
      />
      {groups.map((group) => (
        <ManyOf
          key={group.name}
          legend={names.ingredient(group.name).text}
          value={selectedOptions(group, value.choices).map(({ name }) => name)}
          options={group.options.map(({ name }) => [name, names.ingredient(name).text])}
          onChange={(options) => choose(group, options)}
        />
      ))}
      <Field
        label={t`Note`}
        value={value.note}
        onChange={(event) => onChange({ ...value, note: event.currentTarget.value })}
      />
    </>
  );
}
