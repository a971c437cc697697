import type { ImportErrorAnswer } from "~/client/types.gen";
import type { Mapping, Stated } from "./mapping";

export type RowError = ImportErrorAnswer;

/** A table whose cells the user can correct. Each change parses the file again. */
export interface Correctable {
  mapping: Mapping;
  stated: Stated;
  isBusy: boolean;
  onChange(stated: Stated): void;
}

export interface CellEdit {
  row: number;
  column: number;
  before: string;
  after: string;
  /** Whether it applies to every cell in the column that has the same value. */
  isForAll: boolean;
}

/** An error, and all the rows that have it because of the same value. */
export interface Fault extends RowError {
  rows: number[];
  /** The drinks or bottles in these rows. */
  items: string[];
}

const fold = (cell = "") => cell.trim().toLowerCase();

export function rowsWithValue({ rows }: Mapping, column: number, value: string): number[] {
  return fold(value) === ""
    ? []
    : rows.filter(({ cells }) => fold(cells[column - 1]) === fold(value)).map(({ row }) => row);
}

export function groupFaults(errors: readonly RowError[]): Fault[] {
  const faults = new Map<string, Fault>();
  for (const error of errors) {
    // A message may start with the row's own ingredient or amount.
    const cause = error.cell ? [fold(error.cell), error.message.replace(/^.*?: /, "")] : [error.row, error.message];
    const key = JSON.stringify([error.column, error.column_number, cause]);
    const fault = faults.get(key) ?? { ...error, rows: [], items: [] };
    if (fault.rows.at(-1) !== error.row) fault.rows.push(error.row);
    if (error.item && !fault.items.includes(error.item)) fault.items.push(error.item);
    faults.set(key, fault);
  }
  return [...faults.values()];
}

/** Counts the rows that have errors. One row can have several. */
export function countRows(errors: readonly RowError[]): number {
  return new Set(errors.map(({ row }) => row)).size;
}

export function withEdits(stated: Stated, mapping: Mapping, edits: readonly CellEdit[]): Stated {
  // Single cells come last, so that a correction of all equal cells does not overwrite them.
  const ordered = edits.toSorted((a, b) => Number(b.isForAll) - Number(a.isForAll));
  const statements = ordered.flatMap(({ row, column, before, after, isForAll }) => {
    const isChained = edits.some(
      (other) => other.column === column && other.row !== row && fold(other.after) === fold(before),
    );
    if (isForAll && !isChained && !after.includes("=")) return `#${column}:${before}=${after}`;
    return (isForAll ? rowsWithValue(mapping, column, before) : [row]).map((number) => `#${column}@${number}=${after}`);
  });
  return { ...stated, corrections: [...(stated.corrections ?? []), ...statements], previous: stated };
}
