import { t } from "@lingui/core/macro";
import type { SalesFiguresAnswer } from "~/client/types.gen";

export type SalesFigures = SalesFiguresAnswer;

/** A line of the sales summary, as the sales report and the daily report both show it. */
export interface SalesLine {
  label: string;
  /** Returns the amount. Deductions are negative, so that the lines above a total add up to it. */
  minorOf(figures: SalesFigures): number;
  isSum?: boolean;
  /** Hides the line while its amount is zero. */
  isRare?: boolean;
}

const added = (field: keyof SalesFigures) => (figures: SalesFigures) => figures[field];
// Negation would turn zero into "-0.00".
const deducted = (field: keyof SalesFigures) => (figures: SalesFigures) => 0 - figures[field];

function shownFor(total: SalesFigures, lines: SalesLine[]): SalesLine[] {
  return lines.filter(({ isRare, minorOf }) => isRare !== true || minorOf(total) !== 0);
}

/** Returns the lines that lead from gross sales to net sales, at menu prices. */
export function netSalesLines(total: SalesFigures): SalesLine[] {
  return shownFor(total, [
    { label: t`Gross sales`, minorOf: added("gross_sales_minor") },
    { label: t`Discounts`, minorOf: deducted("discounts_minor") },
    { label: t`Comps`, minorOf: deducted("comps_minor") },
    { label: t`Voids`, minorOf: deducted("voids_minor") },
    { label: t`Write-off`, minorOf: deducted("write_offs_minor"), isRare: true },
    { label: t`Refunded sales`, minorOf: deducted("refunds_minor") },
    { label: t`Net sales`, minorOf: added("net_sales_minor"), isSum: true },
  ]);
}

/** Returns the lines that lead from net sales to the total collected. */
export function collectedLines(total: SalesFigures): SalesLine[] {
  return shownFor(total, [
    { label: t`Net sales excl. tax`, minorOf: added("net_sales_excl_tax_minor") },
    { label: t`Tax`, minorOf: added("tax_minor") },
    { label: t`Tip`, minorOf: added("tips_minor") },
    { label: t`Deposit`, minorOf: added("deposits_minor"), isRare: true },
    { label: t`Overpayment`, minorOf: added("overpayments_minor"), isRare: true },
    { label: t`Cash rounding`, minorOf: added("rounding_minor"), isRare: true },
    { label: t`Sold without a tab`, minorOf: deducted("outside_till_minor"), isRare: true },
    { label: t`Total collected`, minorOf: added("collected_minor"), isSum: true },
  ]);
}
