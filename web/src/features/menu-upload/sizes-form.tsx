import { plural, t } from "@lingui/core/macro";
import { useState, type FormEvent } from "react";
import type { UnsizedMeasureAnswer } from "~/client/types.gen";
import { Button } from "~/components/button";
import { Field } from "~/components/field";
import type { ReadingOptions } from "./api";
import styles from "./upload.module.css";

interface SizesFormProps {
  unsized: readonly UnsizedMeasureAnswer[];
  sizes: ReadingOptions["sizes"];
  onSubmit(sizes: ReadingOptions["sizes"]): void;
}

/** Asks how large a shot is at this bar, and a part, and whatever else the file names. */
export function SizesForm({ unsized, sizes, onSubmit }: SizesFormProps) {
  const [typed, setTyped] = useState<Readonly<Record<string, string>>>({});
  const isAnswered = Object.values(typed).some((amount) => amount.trim() !== "");
  const submit = (event: FormEvent) => {
    event.preventDefault();
    onSubmit({ ...sizes, ...typed });
  };
  return (
    <form className={styles.sizes} onSubmit={submit} aria-label={t`Sizes`} data-testid="import-sizes">
      <h3>{t`Set your pour sizes`}</h3>
      <p>
        {t`These measures vary from bar to bar. Enter your sizes, then update the preview. Measures left blank can’t be imported.`}
      </p>
      <div className={styles.sizeFields}>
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
      </div>
      <Button type="submit" disabled={!isAnswered}>
        {t`Update preview`}
      </Button>
    </form>
  );
}
