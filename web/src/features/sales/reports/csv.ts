import type { Cell } from "~/components/staff/table";
import { formatLocale } from "~/lib/language";
import { saveFile } from "~/lib/save-file";

// As the server does it: wherever a spreadsheet may begin a cell, a formula gets an apostrophe before it (OWASP).
const FORMULA = /(?:^|(?<=[;\t\r\n]))(?='*[ "]*[=+\-@\uff1d\uff0b\uff0d\uff20])|^(?='*[\t\r\n])/g;

function decimalSign(): string {
  const parts = new Intl.NumberFormat(formatLocale()).formatToParts(0.5);
  return parts.find(({ type }) => type === "decimal")?.value ?? ".";
}

/**
 * A table as a file that a double click opens in columns, with all letters and nothing that computes.
 *
 * Spreadsheets split at semicolons where numbers have a comma, and know UTF-8 by the mark at its start.
 */
export function toCsv(rows: readonly (readonly Cell[])[], decimal = decimalSign()): string {
  const write = (cell: Cell) => {
    if (cell === null) return "";
    if (typeof cell === "number") return String(cell).replace(".", decimal);
    return `"${cell.replaceAll(FORMULA, "'").replaceAll('"', '""')}"`;
  };
  const separator = decimal === "," ? ";" : ",";
  return `\ufeff${rows.map((row) => row.map(write).join(separator)).join("\r\n")}\r\n`;
}

/** Gives the person the file. It is made in the page: no address shows another's figures. */
export function saveCsv(name: string, rows: readonly (readonly Cell[])[]): void {
  saveFile(`${name}.csv`, new Blob([toCsv(rows)], { type: "text/csv;charset=utf-8" }));
}
