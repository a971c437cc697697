import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Button } from "~/components/button";
import { Disclosure } from "~/components/staff/section";
import { sortRows, Table, type Cell, type Column as TableColumn, type Sorting } from "~/components/staff/table";
import { saveCsv } from "./csv";

/** Its value is also what the file has: money in whole units, not in cents. */
export type Column<Row> = TableColumn<Row> & { value(row: Row): Cell };

interface FiguresTableProps<Row> {
  caption: string;
  /** Of the file, without its ending. */
  fileName: string;
  columns: readonly Column<Row>[];
  rows: readonly Row[];
  keyOf(row: Row): string;
}

/** The figures behind a chart, which can be exported in the order shown. */
export function FiguresTable<Row>({ caption, fileName, columns, rows, keyOf }: FiguresTableProps<Row>) {
  const [sorting, setSorting] = useState<Sorting | null>(null);
  const align = (column: Column<Row>) => ({
    ...column,
    isNumeric: rows.some((row) => typeof column.value(row) === "number"),
  });
  const save = () =>
    saveCsv(fileName, [
      columns.map(({ label }) => label),
      ...sortRows(rows, columns, sorting).map((row) => columns.map(({ value }) => value(row))),
    ]);
  return (
    <Disclosure title={t`View data`}>
      <Table caption={caption} columns={columns.map(align)} rows={rows} keyOf={keyOf} onSort={setSorting} />
      <div>
        <Button aria-label={t`Export CSV: ${caption}`} onClick={save}>
          {t`Export CSV`}
        </Button>
      </div>
    </Disclosure>
  );
}
