import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Button } from "~/components/button";
import { sortRows, Table, type Cell, type Column as TableColumn, type Sorting } from "~/components/staff/table";
import { formatMoney, moneyForField } from "~/lib/money";
import { saveCsv } from "./csv";

/** A table column. `value` is what the CSV export contains, with money in major units rather than cents. */
export type Column<Row> = TableColumn<Row> & {
  value(row: Row): Cell;
  /** Keeps the column off the screen, where a wide table would not fit. */
  isExportOnly?: boolean;
};

export function moneyColumn<Row>(
  label: string,
  currency: string,
  minorOf: (row: Row) => number | null,
  format = formatMoney,
): Column<Row> {
  return {
    label,
    value: (row) => {
      const minor = minorOf(row);
      return minor === null ? null : Number(moneyForField(minor, currency));
    },
    show: (row) => {
      const minor = minorOf(row);
      return minor === null ? "–" : format(minor, currency);
    },
  };
}

interface FiguresTableProps<Row> {
  caption: string;
  /** The export's file name, without the extension. */
  fileName: string;
  columns: readonly Column<Row>[];
  rows: readonly Row[];
  keyOf(row: Row): string;
}

const FIRST_ROWS_MAX = 5;

/** A report's table. It starts with its first rows, and exports all of them in its current sort order. */
export function FiguresTable<Row>({ caption, fileName, columns, rows, keyOf }: FiguresTableProps<Row>) {
  const [sorting, setSorting] = useState<Sorting | null>(null);
  const [showsAll, setShowsAll] = useState(false);
  const sorted = sortRows(rows, columns, sorting);
  const count = rows.length;
  const align = (column: Column<Row>) => ({
    ...column,
    isNumeric: rows.some((row) => typeof column.value(row) === "number"),
  });
  const save = () =>
    saveCsv(fileName, [
      columns.map(({ label }) => label),
      ...sorted.map((row) => columns.map(({ value }) => value(row))),
    ]);
  return (
    <>
      <Table
        caption={caption}
        columns={columns.filter(({ isExportOnly }) => isExportOnly !== true).map(align)}
        rows={showsAll ? sorted : sorted.slice(0, FIRST_ROWS_MAX)}
        keyOf={keyOf}
        onSort={setSorting}
      />
      <div className="cluster">
        {!showsAll && count > FIRST_ROWS_MAX && (
          <Button onClick={() => setShowsAll(true)}>{t`Show all ${count} rows`}</Button>
        )}
        <Button aria-label={t`Export CSV: ${caption}`} onClick={save}>
          {t`Export CSV`}
        </Button>
      </div>
    </>
  );
}
