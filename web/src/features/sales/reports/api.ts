import { keepPreviousData, useQuery, useQueryClient, type Query } from "@tanstack/react-query";
import { useEffect } from "react";
import {
  getChoicesReport,
  getCostOfGoods,
  getSalesByHour,
  getSalesReport,
  getStaffReport,
  getStockUseReport,
  getWasteReport,
} from "~/client/sdk.gen";
import type {
  CostReportAnswer,
  DaySalesAnswer,
  HourSalesAnswer,
  SalesReportAnswer,
  StockUseReportAnswer,
  WasteReportAnswer,
} from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { sortByName } from "~/lib/formats";
import { queueReport } from "~/lib/report-queue";

export type Sales = SalesReportAnswer;
export type Costs = CostReportAnswer;
export type Drinks = Omit<DaySalesAnswer, "business_day" | "orders" | "orders_sold">;
export type HourSales = HourSalesAnswer;
export type StockUse = StockUseReportAnswer["items"][number];
export type Waste = WasteReportAnswer["items"][number];

/** An inclusive range of business days. Without a period, reports cover the bar's last seven days. */
export interface Period {
  from: string;
  to: string;
}

const request = (bar: string, period: Period | null) => ({ path: { bar }, query: period ?? {} });
const daysOf = (period: Period | null) => (period === null ? {} : { first_day: period.from, last_day: period.to });

function withSortedItems<Report extends { items: { name: string }[] }>(report: Report): Report {
  return { ...report, items: sortByName(report.items) };
}

const REFRESH_MS = 60_000; // Reports are too expensive to reload after every order.

/** While the page is visible, reloads the reports that include `today`. Every report's key ends with its period. */
export function useReportRefresh(bar: string, today: string): void {
  const queryClient = useQueryClient();
  useEffect(() => {
    const predicate = ({ queryKey }: Query) => ((queryKey.at(-1) as Period | null)?.to ?? today) >= today;
    const timer = setInterval(() => {
      if (!document.hidden)
        void queryClient.invalidateQueries({ queryKey: ["reports", bar], predicate }, { cancelRefetch: false });
    }, REFRESH_MS);
    return () => clearInterval(timer);
  }, [bar, today, queryClient]);
}

/** Loads a report in its turn, and shows the previous period's until it arrives. */
function useReport<Report>(
  name: string,
  bar: string,
  period: Period | null,
  read: () => Promise<Report>,
  enabled = true,
) {
  return useQuery({
    queryKey: ["reports", bar, name, period],
    queryFn: ({ signal }) => queueReport(signal, read),
    enabled,
    placeholderData: keepPreviousData,
  });
}

export const useSales = (bar: string, period: Period | null, enabled = true) =>
  useReport("sales", bar, period, () => unwrap(getSalesReport(request(bar, period))), enabled);

export const useCostOfGoods = (bar: string, period: Period | null) =>
  useReport("cost-of-goods", bar, period, () => unwrap(getCostOfGoods(request(bar, period))));

export const useStaffReport = (bar: string, period: Period | null) =>
  useReport("staff", bar, period, () => unwrap(getStaffReport(request(bar, period))));

export const useChoicesReport = (bar: string, period: Period | null) =>
  useReport("choices", bar, period, () => unwrap(getChoicesReport(request(bar, period))));

export const useSalesByHour = (bar: string, period: Period | null) =>
  useReport("hours", bar, period, () => unwrap(getSalesByHour({ path: { bar }, query: daysOf(period) })));

export const useStockUse = (bar: string, period: Period | null) =>
  useReport("stock-use", bar, period, () => unwrap(getStockUseReport(request(bar, period))).then(withSortedItems));

export const useWaste = (bar: string, period: Period | null) =>
  useReport("waste", bar, period, () => unwrap(getWasteReport(request(bar, period))).then(withSortedItems));
