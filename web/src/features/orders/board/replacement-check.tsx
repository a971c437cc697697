import { t } from "@lingui/core/macro";
import type { OrderLineAnswer as Line, OrderLineRequest } from "~/client/types.gen";
import { Notice } from "~/components/states";
import { nameAllergen } from "~/lib/allergens";
import { describeContents } from "~/lib/label";
import { joinNames } from "~/lib/lists";
import { useReplacementLabel } from "./edits-api";
import styles from "./dialogs.module.css";

interface ReplacementCheckProps {
  bar: string;
  line: Line;
  replacement: OrderLineRequest;
}

/** Compares a drink with its replacement, beside what the guest asked for. */
export function ReplacementCheck({ bar, line, replacement }: ReplacementCheckProps) {
  const { data: label, isError } = useReplacementLabel(bar, replacement);
  const added = label?.allergens.filter((allergen) => !line.label?.allergens.includes(allergen)) ?? [];
  const allergens = joinNames(added.map(nameAllergen));
  const { name, note: reason } = line;
  const unknown = isError ? t`Couldn’t load its allergens. Check the bottles’ labels.` : "…";
  return (
    <>
      {(line.no_substitutes || added.length > 0) && (
        <Notice tone="bad">
          {line.no_substitutes && <p>{t`The guest asked for no substitutes.`}</p>}
          {added.length > 0 && <strong>{t`New allergens: ${allergens}`}</strong>}
        </Notice>
      )}
      <dl className={styles.comparison}>
        <dt>{t`${name}, as ordered`}</dt>
        {reason !== "" && <dd>{t`“${reason}”`}</dd>}
        <dd>{describeContents(line.label)}</dd>
        <dt>{t`Replacement`}</dt>
        <dd>{label === undefined ? unknown : describeContents(label)}</dd>
      </dl>
    </>
  );
}
