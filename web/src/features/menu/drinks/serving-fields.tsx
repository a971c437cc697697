import { t } from "@lingui/core/macro";
import { ManyOf } from "~/components/chips";
import { Field } from "~/components/field";
import { FieldRow } from "~/components/staff/form";
import { SuggestField } from "~/components/suggest-field";
import type { ApiProblem } from "~/lib/problem";
import { ALL_TASTES, nameTag } from "~/lib/tastes";
import type { Product } from "./api";
import type { TypedServing } from "./typed-serving";

interface ServingFieldsProps {
  typed: TypedServing;
  /** The bar's drinks, whose glasses, garnishes and methods are suggested. */
  products: readonly Product[];
  problem: ApiProblem | undefined;
  onChange(change: Partial<TypedServing>): void;
}

/** The editor's fields for how a drink is served and how it tastes. */
export function ServingFields({ typed, products, problem, onChange }: ServingFieldsProps) {
  const propsOf = (field: "glass" | "garnish" | "method") => ({
    maxLength: 80,
    value: typed[field],
    options: [...new Set(products.map((product) => product[field]).filter(Boolean))],
    error: problem?.messageAt(`/${field}`),
    onChange: (text: string) => onChange({ [field]: text }),
  });
  return (
    <>
      <FieldRow isWide>
        <SuggestField label={t`Glass`} {...propsOf("glass")} />
        <SuggestField
          label={t`Garnish`}
          hint={t`For the ticket, such as citrus or mint. Put other garnishes in the recipe instead, or their allergens count as undeclared.`}
          {...propsOf("garnish")}
        />
      </FieldRow>
      <SuggestField label={t`Method`} {...propsOf("method")} />
      <ManyOf
        legend={t`Taste`}
        value={typed.tastes}
        options={ALL_TASTES.map((taste) => [taste, nameTag(taste)] as const)}
        onChange={(tastes) => onChange({ tastes })}
      />
      <Field
        label={t`Tags`}
        value={typed.tags}
        hint={t`Separate with commas`}
        autoComplete="off"
        error={problem?.errors.find(({ pointer }) => pointer.startsWith("/tags"))?.message}
        onChange={(event) => onChange({ tags: event.currentTarget.value })}
      />
    </>
  );
}
