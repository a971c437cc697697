import { plural, t } from "@lingui/core/macro";
import { useState } from "react";
import type { UnsizedMeasureAnswer } from "~/client/types.gen";
import { Field } from "~/components/field";
import { FieldRow, Form } from "~/components/staff/form";
import type { ReadingOptions } from "./api";
import styles from "~/components/imports/imports.module.css";

interface SizesFormProps {
  unsized: readonly UnsizedMeasureAnswer[];
  sizes: ReadingOptions["sizes"];
  onSubmit(sizes: ReadingOptions["sizes"]): void;
}

/** Asks for the size of each vague measure in the file, such as a shot or a part. */
export function SizesForm({ unsized, sizes, onSubmit }: SizesFormProps) {
  const [typed, setTyped] = useState<Readonly<Record<string, string>>>({});
  const isAnswered = Object.values(typed).some((amount) => amount.trim() !== "");
  return (
    <div className={styles.question} data-testid="import-sizes">
      <Form
        aria-label={t`Sizes`}
        submit={t`Update preview`}
        look="secondary"
        isDisabled={!isAnswered}
        onSubmit={() => onSubmit({ ...sizes, ...typed })}
      >
        <h3>{t`Set your pour sizes`}</h3>
        <p>
          {t`These measures vary from bar to bar. Enter your sizes, then update the preview. Lines with a blank measure are kept for you to finish later.`}
        </p>
        <FieldRow>
          {unsized.map(({ measure, lines, suggestion }) => (
            <Field
              key={measure}
              label={`${measure} (${plural(lines, { one: "# line", other: "# lines" })})`}
              placeholder={suggestion === null ? t`4 cl` : `${suggestion.amount} ${suggestion.unit}`}
              hint={suggestion === null ? undefined : t`Typically ${suggestion.amount} ${suggestion.unit}.`}
              maxLength={40}
              value={typed[measure] ?? ""}
              onChange={(event) => setTyped({ ...typed, [measure]: event.currentTarget.value })}
            />
          ))}
        </FieldRow>
      </Form>
    </div>
  );
}
