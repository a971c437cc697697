import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { renderHook } from "@testing-library/react";
import { afterEach, expect, it, vi } from "vitest";
import { useReportRefresh } from "./api";

afterEach(() => void vi.useRealTimers());

it("refreshes only the reports that include today", () => {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  const queryClient = new QueryClient();
  const keys = [null, { to: "2026-05-02" }, { to: "2026-05-01" }].map((period) => ["reports", "owl", "sales", period]);
  for (const key of keys) queryClient.setQueryData(key, {});
  renderHook(() => useReportRefresh("owl", "2026-05-02"), {
    wrapper: ({ children }) => <QueryClientProvider client={queryClient}>{children}</QueryClientProvider>,
  });
  vi.advanceTimersToNextTimer();
  expect(keys.map((key) => queryClient.getQueryState(key)?.isInvalidated)).toEqual([true, true, false]);
});
