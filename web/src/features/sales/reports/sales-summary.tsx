import { t } from "@lingui/core/macro";
import { formatMoney } from "~/lib/money";
import { collectedLines, netSalesLines } from "~/lib/sales-figures";
import type { Sales } from "./api";
import { Finding } from "./finding";
import styles from "./reports.module.css";

/** Whether anything went through the till. If not, the value of the drinks is the only figure needed. */
export function usesTill({ total }: Sales): boolean {
  const outside = total.outside_till_minor;
  return (
    total.revenue_minor !== outside ||
    total.gross_sales_minor !== outside ||
    total.collected_minor !== 0 ||
    Boolean(total.open_tabs_minor)
  );
}

/** Shows the breakdown from gross sales to the money collected. */
export function SalesSummary({ total, currency }: Sales) {
  const amount = formatMoney(total.collected_minor, currency);
  return (
    <Finding topic={t`Sales summary`} says={t`${amount} collected`}>
      <div className={styles.summary} data-testid="sales-summary">
        {[netSalesLines(total), collectedLines(total)].map((lines, index) => (
          <dl key={index}>
            {lines.map(({ label, minorOf, isSum }) => (
              <div key={label} data-sum={isSum}>
                <dt>{label}</dt> <dd className="number">{formatMoney(minorOf(total), currency)}</dd>
              </div>
            ))}
          </dl>
        ))}
      </div>
    </Finding>
  );
}
