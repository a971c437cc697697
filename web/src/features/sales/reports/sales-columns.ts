import { t } from "@lingui/core/macro";
import { createElement } from "react";
import { formatMoney, formatPrice } from "~/lib/money";
import { collectedLines, netSalesLines } from "~/lib/sales-figures";
import type { Drinks, Sales } from "./api";
import { moneyColumn, type Column } from "./figures-table";
import type { KindWords } from "./kind-words";
import { usesTill } from "./sales-summary";
import { describeUnsold } from "./words";
import styles from "./reports.module.css";

/**
 * The last columns of every drinks table. Each count is next to the value of the same drinks. The screen shows the
 * main sums, and the export also the lines that lead to them.
 */
export function drinkColumns<Row extends Drinks>(sales: Sales & { words: KindWords }): Column<Row>[] {
  const { total, currency, words } = sales;
  const money = (label: string, minorOf: (row: Row) => number, format = formatMoney) =>
    moneyColumn(`${label} (${currency})`, currency, minorOf, format);
  const lines = [...netSalesLines(total), ...collectedLines(total)];
  return [
    { label: words.sold, value: ({ sold }) => sold },
    ...(usesTill(sales)
      ? [
          money(t`Order value`, (row) => row.revenue_minor),
          money(t`On open tabs`, (row) => row.open_tabs_minor),
          ...lines.map(({ label, minorOf, isSum }) =>
            Object.assign(money(label, minorOf), { isExportOnly: isSum !== true }),
          ),
        ]
      : [money(words.isHome ? t`Order value` : t`Net sales`, (row) => row.revenue_minor, formatPrice)]),
    {
      label: words.unsold,
      value: describeUnsold,
      show: (row) => createElement("span", { className: styles.wraps }, describeUnsold(row)),
    },
  ];
}

export const nameOther = () => t`Other (custom items, deposits, tips)`;

/** Returns the "other" row that makes the drinks or sections add up to the total. */
export function otherRows(sales: Sales): Sales["products"] {
  const other = { ...sales.other, open_tabs_minor: sales.other_open_tabs_minor };
  const name = nameOther();
  const counts = { sold: 0, revenue_minor: 0, open: 0, cancelled: 0, rejected: 0, expired: 0, abandoned: 0 };
  return Object.values(other).some(Boolean) ? [{ ...other, ...counts, product_id: "", name, section: "" }] : [];
}
