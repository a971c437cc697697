import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Button } from "~/components/button";
import { forwardRowClick } from "~/components/staff/actions";
import { Hint } from "~/components/staff/section";
import type { Correctable, RowError } from "~/lib/imports/corrections";
import { excerpt, headerOf, withTarget } from "~/lib/imports/mapping";
import { listTargets, targetOf } from "~/lib/imports/targets";
import { useRowEditing } from "./row-editor";
import { TableSelect } from "./table-select";
import styles from "./table-screen.module.css";

const FIRST_ROWS = 6; // More would push the result far down on a phone.
const PAGE_SIZE = 50;

/** The file's own rows, with a selector above each column. A row opens for correction. */
export function FileGrid({ table, errors }: { table: Correctable; errors: readonly RowError[] }) {
  const { mapping, stated, isBusy, onChange } = table;
  const { rows } = mapping;
  const [limit, setLimit] = useState(FIRST_ROWS);
  const { editTarget } = useRowEditing();
  const asked = new Set(mapping.questions.flatMap(({ numbers }) => numbers));
  const faultyRows = new Set(errors.map(({ row }) => row));
  const faultyCells = new Set(errors.map(({ row, column_number: number }) => `${number}@${row}`));
  // An export from a till has dozens of empty columns.
  const columns = mapping.columns.filter(
    ({ number, field, samples }) => samples.length > 0 || field !== null || number in stated.columns,
  );
  return (
    <>
      <div className={styles.grid}>
        <table aria-label={t`Your file`}>
          <thead>
            <tr>
              <th scope="col">
                <span className="visually-hidden">{t`Row`}</span>
              </th>
              {columns.map((column) => {
                const target = stated.columns[column.number] ?? targetOf(column);
                return (
                  <th
                    key={column.number}
                    scope="col"
                    data-ignored={column.field === null}
                    data-asked={asked.has(column.number)}
                  >
                    <TableSelect
                      label={headerOf(column)}
                      value={target}
                      options={listTargets(mapping, target)}
                      onChange={(chosen) => onChange(withTarget(stated, mapping, column, chosen))}
                    />
                  </th>
                );
              })}
            </tr>
          </thead>
          <tbody>
            {rows.slice(0, limit).map(({ row, cells }) => (
              <tr key={row} onClick={forwardRowClick}>
                <th scope="row" data-faulty={faultyRows.has(row)}>
                  <button
                    type="button"
                    data-row-target
                    aria-label={t`Edit row ${row}`}
                    aria-disabled={isBusy}
                    onClick={() => isBusy || editTarget([row])?.onAction()}
                  >
                    {row}
                  </button>
                </th>
                {columns.map(({ number, field }) => (
                  <td key={number} data-ignored={field === null} data-faulty={faultyCells.has(`${number}@${row}`)}>
                    <bdi>{excerpt(cells[number - 1] ?? "")}</bdi>
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {rows.length > limit && (
        <div className="cluster centred">
          <Hint>{t`Showing the first ${{ ROWS_MAX: limit }} of ${rows.length}.`}</Hint>
          <Button look="quiet" onClick={() => setLimit(limit + PAGE_SIZE)}>{t`Show more`}</Button>
        </div>
      )}
    </>
  );
}
