import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { act, renderHook, waitFor } from "@testing-library/react";
import { expect, it, onTestFinished } from "vitest";
import { accountStore } from "~/lib/account-store";
import { forgetScan, rememberScan } from "~/lib/visit";
import { useNextTableId } from "./seating";

const scan = (tableId: string, atMs: number) =>
  act(() => rememberScan({ barId: "bar", bar: "bar", tableId, code: "K7PX2M", atMs }));

it("counts each scan once, even of a customer's current or former table", async () => {
  const client = new QueryClient();
  const seatAt = (table: string | null) =>
    client.setQueryData(["me", "ada"], { bars: [], seat: table && { bar_id: "bar", table_id: table } });
  accountStore.set({ id: "ada", email: "ada@example.org", display_name: "Ada", role: "customer" });
  seatAt(null);
  const { result, unmount } = renderHook(() => useNextTableId("bar", undefined), {
    wrapper: ({ children }) => <QueryClientProvider client={client}>{children}</QueryClientProvider>,
  });
  onTestFinished(() => {
    unmount();
    accountStore.set(null);
    forgetScan();
    localStorage.clear();
  });

  seatAt("window");
  await waitFor(() => expect(result.current).toBe("window"));
  scan("window", 1);
  seatAt("terrace");
  await waitFor(() => expect(result.current).toBe("terrace"));
  scan("window", 2);
  expect(result.current).toBe("window");
});
