import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Button } from "~/components/button";
import { Disclosure } from "~/components/staff/section";
import { sortRows, Table, type Cell, type Column as TableColumn, type Sorting } from "~/components/staff/table";
import { saveCsv } from "./csv";

/** A table column. `value` is what the CSV export contains, with money in major units rather than cents. */
export type Column<Row> = TableColumn<Row> & { value(row: Row): Cell };

interface FiguresTableProps<Row> {
  caption: string;
  /** The export's file name, without the extension. */
  fileName: string;
  columns: readonly Column<Row>[];
  rows: readonly Row[];
  keyOf(row: Row): string;
}

/** A chart's data as a table, which can be exported in its current sort order. */
export function FiguresTable<Row>({ caption, fileName, columns, rows, keyOf }: FiguresTableProps<Row>) {
  const [sorting, setSorting] = useState<Sorting | null>(null);
  const [wasOpened, setWasOpened] = useState(false); // The folded tables would be most of the page.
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
    <Disclosure title={t`View data`} onToggle={() => setWasOpened(true)}>
      {wasOpened && (
        <Table caption={caption} columns={columns.map(align)} rows={rows} keyOf={keyOf} onSort={setSorting} />
      )}
      <div>
        <Button aria-label={t`Export CSV: ${caption}`} onClick={save}>
          {t`Export CSV`}
        </Button>
      </div>
    </Disclosure>
  );
}
