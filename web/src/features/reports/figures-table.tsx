import { t } from "@lingui/core/macro";
import { useState, type ReactNode } from "react";
import { Button } from "~/components/button";
import { formatLocale } from "~/lib/language";
import { saveCsv, type Cell } from "./csv";
import styles from "./reports.module.css";

export interface Column<Row> {
  label: string;
  /** What rows are sorted by, and what the file has: money in whole units, not in cents. */
  value(row: Row): Cell;
  /** Where the page says more than the value. */
  show?(row: Row): ReactNode;
}

interface FiguresTableProps<Row> {
  caption: string;
  /** Of the file, without its ending. */
  fileName: string;
  columns: readonly Column<Row>[];
  rows: readonly Row[];
  keyOf(row: Row): string;
  children?: ReactNode;
}

function compare(left: Cell, right: Cell): number {
  if (typeof left === "number" && typeof right === "number") return left - right;
  return String(left ?? "").localeCompare(String(right ?? ""), formatLocale(), { numeric: true });
}

/** The figures behind a chart: sorted by a tap on a heading, and to take along as a file. */
export function FiguresTable<Row>({ caption, fileName, columns, rows, keyOf, children }: FiguresTableProps<Row>) {
  const [sorting, setSorting] = useState<{ at: number; isDown: boolean } | null>(null);
  const column = sorting === null ? undefined : columns[sorting.at];
  const sorted =
    column === undefined
      ? rows
      : rows.toSorted((left, right) => compare(column.value(left), column.value(right)) * (sorting?.isDown ? -1 : 1));
  // Numbers begin with the largest, names with the first letter.
  const sort = (at: number) => {
    const isNumber = typeof rows[0] !== "undefined" && typeof columns[at]?.value(rows[0]) === "number";
    setSorting((before) => ({ at, isDown: before?.at === at ? !before.isDown : isNumber }));
  };
  const save = () =>
    saveCsv(fileName, [
      columns.map(({ label }) => label),
      ...sorted.map((row) => columns.map(({ value }) => value(row))),
    ]);
  return (
    <details className={styles.numbers}>
      <summary>{t`View data`}</summary>
      <div className={styles.scroll}>
        <table className={styles.table}>
          <caption className="visually-hidden">{caption}</caption>
          <thead>
            <tr>
              {columns.map(({ label }, at) => (
                <th
                  key={label}
                  scope="col"
                  aria-sort={sorting?.at !== at ? undefined : sorting.isDown ? "descending" : "ascending"}
                >
                  <button type="button" className={styles.sort} onClick={() => sort(at)}>
                    {label}
                    <span aria-hidden="true">{sorting?.at !== at ? "" : sorting.isDown ? " ↓" : " ↑"}</span>
                  </button>
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {sorted.map((row) => (
              <tr key={keyOf(row)}>
                {columns.map(({ label, value, show }, at) => {
                  const content = show === undefined ? value(row) : show(row);
                  return at === 0 ? (
                    <th key={label} scope="row">
                      {content}
                    </th>
                  ) : (
                    <td key={label} className="number">
                      {content}
                    </td>
                  );
                })}
              </tr>
            ))}
          </tbody>
          {children}
        </table>
      </div>
      <Button aria-label={t`Export CSV: ${caption}`} onClick={save}>
        {t`Export CSV`}
      </Button>
    </details>
  );
}
