import { QueryClient, useQuery } from "@tanstack/react-query";
import { renderHook, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import { endSession, rememberAccount } from "./account-store";
import { forgetOnSignOut } from "./session";

it("loads a page's data again if the session ends while it is loading", async () => {
  rememberAccount({ id: "ada", email: "", display_name: "Ada", role: "customer" });
  const queryClient = new QueryClient();
  forgetOnSignOut(queryClient);
  const responses = ["for Ada", "for anyone"];
  const options = { queryKey: ["link"], queryFn: async () => responses.shift() };
  const { result } = renderHook(() => useQuery(options, queryClient).data);
  endSession();
  await waitFor(() => expect(result.current).toBe("for anyone"));
});
