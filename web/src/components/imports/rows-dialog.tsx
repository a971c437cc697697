import { plural, t } from "@lingui/core/macro";
import { useState } from "react";
import { Button } from "~/components/button";
import { Dialog } from "~/components/dialog";
import { Field, TextArea } from "~/components/field";
import { Check, FieldGroup, FieldRow, Form } from "~/components/staff/form";
import { Notice } from "~/components/states";
import { quoteLiterals } from "~/lib/problem";
import { rowsWithValue, withEdits, type CellEdit, type Correctable, type Fault } from "~/lib/imports/corrections";
import { headerOf, statedQuery } from "~/lib/imports/mapping";

const ROWS_MAX = 60; // More than any drink's recipe lines or sizes.
const QUERY_LENGTH_MAX = 3_600; // The API takes 4,096 bytes, and an upload has other parameters too.

export interface OpenedRows {
  rows: readonly number[];
  title: string | undefined;
  fault: Fault | undefined;
}

interface RowsDialogProps extends OpenedRows {
  table: Correctable;
  onClose(): void;
}

/** Edits some rows of the uploaded table. The user's own file does not change. */
export function RowsDialog({ title, table: { mapping, stated, onChange }, rows, fault, onClose }: RowsDialogProps) {
  const [edits, setEdits] = useState<readonly CellEdit[]>([]);
  const [showsAll, setShowsAll] = useState(fault?.column === "");
  const cells = new Map(mapping.rows.map((found) => [found.row, found.cells]));
  const corrected = withEdits(stated, mapping, edits);
  const isTooLong = statedQuery(corrected).column.map(encodeURIComponent).join("&column=").length > QUERY_LENGTH_MAX;
  const columnAt = (number: number) =>
    mapping.columns.find((column) => column.number === number) ?? { number, header: "", field: null };
  const columnsOf = (row: number, isAll: boolean) => {
    const own = cells.get(row) ?? [];
    const width = Math.max(own.length, mapping.columns.at(-1)?.number ?? 0);
    return Array.from({ length: width }, (_, at) => columnAt(at + 1)).filter(({ number, field }) =>
      own[number - 1] ? isAll || field !== null : field !== null && (isAll || row === rows[0]),
    );
  };
  const faultyHeader = fault?.column_number && columnAt(fault.column_number).header;
  const shown = rows.slice(0, ROWS_MAX);

  const cellField = (row: number, column: number) => {
    const before = cells.get(row)?.[column - 1] ?? "";
    const edit = edits.find((other) => other.row === row && other.column === column);
    const isFaulty = fault?.column_number === column;
    const others = edit === undefined ? 0 : rowsWithValue(mapping, column, before).length - 1;
    const change = (after: string, isForAll: boolean) =>
      setEdits([
        ...edits.filter((other) => other !== edit),
        ...(after === before ? [] : [{ row, column, before, after, isForAll }]),
      ]);
    const isAlwaysFaulty = () =>
      isFaulty && fault.rows.length > 1 && fault.rows.length === rowsWithValue(mapping, column, before).length;
    const Input = before.includes("\n") ? TextArea : Field;
    return (
      <div key={column}>
        <Input
          label={headerOf(columnAt(column))}
          value={edit?.after ?? before}
          maxLength={2_000}
          error={isFaulty && edit === undefined ? t`Check this cell` : undefined}
          onChange={(event) => change(event.currentTarget.value, edit?.isForAll ?? isAlwaysFaulty())}
        />
        {edit !== undefined && others > 0 && (
          <Check checked={edit.isForAll} onChange={() => change(edit.after, !edit.isForAll)}>
            {plural(others, { one: "Also in # other row", other: "Also in # other rows" })}
          </Check>
        )}
      </div>
    );
  };

  return (
    <Dialog title={title ?? t`Edit row`} onClose={onClose}>
      <Form
        isPinned
        submit={t`Update preview`}
        isDisabled={edits.length === 0 || isTooLong}
        notice={
          isTooLong && (
            <Notice tone="bad">{t`No more corrections fit in this import. Make the rest in your file, or after importing.`}</Notice>
          )
        }
        onSubmit={() => {
          onChange(corrected);
          onClose();
        }}
      >
        {fault && (
          <Notice tone="warn">{[faultyHeader, quoteLiterals(fault.message)].filter(Boolean).join(": ")}</Notice>
        )}
        {shown.map((row) => (
          <FieldGroup key={row} legend={`${t`Row`} ${row}`}>
            <FieldRow>{columnsOf(row, showsAll).map(({ number }) => cellField(row, number))}</FieldRow>
          </FieldGroup>
        ))}
        {shown.some((row) => columnsOf(row, true).length > columnsOf(row, showsAll).length) && (
          <Button look="quiet" onClick={() => setShowsAll(true)}>{t`Show all cells`}</Button>
        )}
      </Form>
    </Dialog>
  );
}
