import { useQueries } from "@tanstack/react-query";
import { getSalesReport } from "~/client/sdk.gen";
import { unwrap } from "~/lib/api";
import { queueReport } from "~/lib/report-queue";

export interface OwnBar {
  id: string;
  slug: string;
  name: string;
  role: string;
}

/** A bar's sales in the current business day. */
export interface Today {
  sold: number;
  orders: number;
  revenueMinor: number;
  currency: string;
}

const ASK_AGAIN_MS = 60_000;

/** Loads today's sales for each bar. An entry is undefined if it has not loaded or the user may not see it. */
export function useToday(bars: readonly OwnBar[]): (Today | undefined)[] {
  return useQueries({
    queries: bars.map(({ slug, role }) => ({
      queryKey: ["reports", slug, "today"],
      enabled: role === "owner",
      refetchInterval: ASK_AGAIN_MS,
      queryFn: async ({ signal }: { signal: AbortSignal }): Promise<Today> => {
        const { days, last_day, currency } = await queueReport(signal, () =>
          unwrap(getSalesReport({ path: { bar: slug } })),
        );
        const day = days.find(({ business_day }) => business_day === last_day);
        return {
          sold: day?.sold ?? 0,
          orders: day?.orders ?? 0,
          revenueMinor: day?.net_sales_minor ?? 0,
          currency,
        };
      },
    })),
  }).map(({ data }) => data);
}

/** Sums the revenue separately for each currency. */
export function addUpRevenue(todays: readonly (Today | undefined)[]): { currency: string; revenueMinor: number }[] {
  const sums = new Map<string, number>();
  for (const today of todays)
    if (today !== undefined) sums.set(today.currency, (sums.get(today.currency) ?? 0) + today.revenueMinor);
  return [...sums].map(([currency, revenueMinor]) => ({ currency, revenueMinor }));
}
