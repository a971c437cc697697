import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { renderHook } from "@testing-library/react";
import { expect, it } from "vitest";
import { useQuote } from "./quote";

it("requests no quote for an empty cart when the menu changes", () => {
  const queryClient = new QueryClient();
  const { rerender, unmount } = renderHook((menu) => useQuote("bar", [], true, menu), {
    initialProps: { version: 1 },
    wrapper: ({ children }) => <QueryClientProvider client={queryClient}>{children}</QueryClientProvider>,
  });
  rerender({ version: 2 });
  expect(queryClient.isFetching()).toBe(0);
  unmount();
});
