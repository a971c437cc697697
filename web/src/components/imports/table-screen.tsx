import { t } from "@lingui/core/macro";
import { useRef, type ReactNode } from "react";
import { Button } from "~/components/button";
import { FieldRow } from "~/components/staff/form";
import type { Correctable, RowError } from "~/lib/imports/corrections";
import { excerpt, withHeaderRow, withOption, withSheet, type Stated } from "~/lib/imports/mapping";
import { FileGrid } from "./file-grid";
import { Question } from "./question";
import { RowEditor } from "./row-editor";
import { TableSelect } from "./table-select";
import styles from "./table-screen.module.css";

interface TableScreenProps {
  /** Undefined for a file that is not a table, which has only a result. */
  table: Correctable | undefined;
  errors: readonly RowError[];
  /** Prevents changes while the result is being saved. */
  isLocked?: boolean;
  /** The result of reading the table. */
  children: ReactNode;
}

/** Shows an uploaded menu, shelf list, count or delivery beside its result. Each change parses the file again. */
export function TableScreen({ table, errors, isLocked = false, children }: TableScreenProps) {
  const file = useRef<HTMLFieldSetElement>(null);
  if (table === undefined) return children;
  const { mapping, stated, isBusy, onChange } = table;
  const { previous } = stated;
  const answer = (changed: Stated) => {
    file.current?.focus({ preventScroll: true }); // The pressed button is about to disappear.
    onChange(changed);
  };
  return (
    <div className={styles.screen} data-widens-dialog>
      <RowEditor table={table}>
        <fieldset ref={file} tabIndex={-1} disabled={isLocked} aria-label={t`Your file`} data-testid="import-table">
          {mapping.questions.map((question) => (
            <Question
              key={`${question.kind} ${question.field} ${question.numbers.join()} ${question.value}`}
              {...{ mapping, question, isBusy }}
              onAnswer={(option) => answer(withOption(stated, option))}
            />
          ))}
          <SheetAndHeader {...table} />
          <FileGrid table={table} errors={errors} />
          {previous && (
            <div>
              <Button disabled={isBusy} onClick={() => answer(previous)}>{t`Undo last change`}</Button>
            </div>
          )}
        </fieldset>
        <div className={styles.result} aria-busy={isBusy}>
          {children}
        </div>
      </RowEditor>
    </div>
  );
}

function SheetAndHeader({ mapping, stated, onChange }: Correctable) {
  const { sheets, top_rows: topRows } = mapping;
  const headers = topRows.map(({ row, cells }) => ({
    value: String(row),
    label: excerpt(`${row}: ${cells.filter(Boolean).join(" · ")}`),
  }));
  return (
    <FieldRow>
      {sheets.length > 1 && (
        <TableSelect
          label={t({ message: "Sheet", context: "of a workbook" })}
          value={String(stated.sheet ?? mapping.sheet)}
          options={sheets.map((label, at) => ({ value: String(at + 1), label }))}
          onChange={(sheet) => onChange(withSheet(stated, Number(sheet)))}
        />
      )}
      {headers.length > 0 && (
        <TableSelect
          label={t`Header row`}
          value={String(stated.headerRow ?? mapping.header_row)}
          options={[{ value: "0", label: t`No header row` }, ...headers]}
          onChange={(row) => onChange(withHeaderRow(stated, mapping, Number(row)))}
        />
      )}
    </FieldRow>
  );
}
