import { t } from "@lingui/core/macro";
import { useId } from "react";
import { Button } from "~/components/button";
import { Hint } from "~/components/staff/section";
import { nameAllergen } from "~/lib/allergens";
import { headerOf, type Mapping, type MappingOption, type MappingQuestion } from "~/lib/imports/mapping";
import { IGNORE, isMenu, nameTarget } from "~/lib/imports/targets";
import { joinNames } from "~/lib/lists";
import styles from "./imports.module.css";

const HEADERS_MAX = 4;

interface QuestionProps {
  mapping: Mapping;
  question: MappingQuestion;
  isBusy: boolean;
  onAnswer(option: MappingOption): void;
}

function nameMeaning(field: string, meaning: string): string {
  if (meaning === IGNORE) return t`Ignore this column`;
  if (field === "allergens")
    return meaning === "" ? t`Not an allergen` : joinNames(meaning.split("; ").map(nameAllergen));
  return { available: t`For sale`, hidden: t`Not for sale`, yes: t`Yes`, no: t`No` }[meaning] ?? meaning;
}

/** Asks about an ambiguity in the table. */
export function Question({ mapping, question, isBusy, onAnswer }: QuestionProps) {
  const id = useId();
  const { kind, value } = question;
  const columnsOf = (numbers: readonly number[]) => mapping.columns.filter(({ number }) => numbers.includes(number));
  const header = joinNames(columnsOf(question.numbers).map(headerOf), HEADERS_MAX);
  const values = joinNames(columnsOf(question.numbers)[0]?.samples ?? []);
  const field = nameTarget(mapping, question.field);
  const asksForColumn = kind === "missing" || kind === "clash";
  const describe = () => {
    if (asksForColumn) return t`Which column is “${field}”?`;
    if (kind === "sheet") return t`Which sheet do you want to import?`;
    if (kind === "decimal") return t`Which decimal separator does this file use?`;
    if (kind === "value") return t`What does “${value}” in the column “${header}” mean?`;
    return t`What does the column “${header}” contain (${values})?`;
  };
  const label = (option: MappingOption) => {
    if (kind === "sheet") return option.field;
    if (kind === "decimal") return option.decimal === "point" ? t`Point (1.5)` : t`Comma (1,5)`;
    if (kind === "value") return nameMeaning(question.field, option.field);
    if (option.field === IGNORE)
      return question.options.length > 2 || asksForColumn ? t`None of these` : t`Don’t import`;
    if (!asksForColumn) return nameTarget(mapping, option.field);
    if (option.numbers.length === 1) return columnsOf(option.numbers).map(headerOf).join();
    if (question.field === "price") return t`Each is a size`;
    return question.field === "amount" && !isMenu(mapping) ? t`Add them up` : t`All of them`;
  };
  return (
    // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role
    <div className={styles.question} role="group" aria-labelledby={id} data-required={question.required}>
      <p id={id} role={question.required ? "alert" : undefined}>
        <strong>{describe()}</strong>
      </p>
      <div className="cluster">
        {question.options.map((option, at) => (
          <Button key={at} disabled={isBusy} onClick={() => onAnswer(option)}>
            {label(option)}
          </Button>
        ))}
      </div>
      {kind === "unsure" && question.field === "available" && (
        <Hint>{t`If a column marks an allergen, choose that allergen above the column.`}</Hint>
      )}
    </div>
  );
}
