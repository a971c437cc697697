import type { Cell } from "~/components/staff/table";
import { formatLocale } from "~/lib/language";
import { saveFile } from "~/lib/save-file";

// Prevents CSV injection as the server does: a formula at any possible cell start gets an apostrophe (OWASP).
const FORMULA = /(?:^|(?<=[;\t\r\n]))(?='*[ "]*[=+\-@\uff1d\uff0b\uff0d\uff20])|^(?='*[\t\r\n])/g;

function decimalSign(): string {
  const parts = new Intl.NumberFormat(formatLocale()).formatToParts(0.5);
  return parts.find(({ type }) => type === "decimal")?.value ?? ".";
}

/**
 * Formats a table as CSV that spreadsheets open correctly, with formulas escaped.
 *
 * Spreadsheets split at semicolons in locales with a decimal comma, and need a byte order mark to detect UTF-8.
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

/** Downloads the rows as a CSV file. It is generated in the browser, so no URL exposes the figures. */
export function saveCsv(name: string, rows: readonly (readonly Cell[])[]): void {
  saveFile(`${name}.csv`, new Blob([toCsv(rows)], { type: "text/csv;charset=utf-8" }));
}
