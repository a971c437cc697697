import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { act, renderHook } from "@testing-library/react";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import { accountStore, endSession, rememberAccount } from "~/lib/account-store";
import { writeStored } from "~/lib/storage";
import { rememberDiet } from "~/lib/visit";
import { useSignOut } from "./api";
import { RETRY_DELAY_MS } from "./sign-out";

const ADA = { id: "ada", email: "ada@bar.example", display_name: "Ada", role: "customer" } as const;
const node = vi.fn<(request: Request) => Promise<Response>>();

beforeEach(async () => {
  localStorage.clear(); // Test files share it.
  vi.useFakeTimers();
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", node.mockReset().mockRejectedValue(new TypeError("no network")));
  rememberAccount(ADA);
  rememberDiet({ without: ["milk"], isAlcoholFree: true });
  writeStored("answers.own", { accountId: ADA.id, answers: [] });
  const queryClient = new QueryClient();
  const { result } = renderHook(useSignOut, {
    wrapper: ({ children }) => <QueryClientProvider client={queryClient}>{children}</QueryClientProvider>,
  });
  await act(async () => {
    await result.current.mutateAsync().catch(() => undefined);
    await vi.advanceTimersByTimeAsync(0);
  });
});

afterEach(() => {
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
  vi.useRealTimers();
  endSession();
});

it("signs out locally while offline, and ends the session once a node responds", async () => {
  expect([accountStore.get(), Object.keys(localStorage)]).toEqual([null, ["bitebyte.sign-out"]]);
  await vi.advanceTimersByTimeAsync(RETRY_DELAY_MS);
  node.mockResolvedValue(new Response(null, { status: 204 }));
  await vi.advanceTimersByTimeAsync(10 * RETRY_DELAY_MS);
  expect(node.mock.calls.map(([request]) => request.method)).toEqual(["DELETE", "DELETE", "DELETE"]);
  expect(Object.keys(localStorage)).toEqual([]);
});

it("stops retrying an offline sign-out once a user has signed in again", async () => {
  rememberAccount(ADA);
  await vi.advanceTimersByTimeAsync(10 * RETRY_DELAY_MS);
  expect(node).toHaveBeenCalledOnce();
  expect(Object.keys(localStorage)).toEqual(["bitebyte.account"]);
});
