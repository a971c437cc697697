import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { act, cleanup, render, screen, waitFor } from "@testing-library/react";
import { afterEach, beforeAll, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import { configureClient } from "~/lib/api";
import { followNetwork, reportReachable } from "~/lib/connection";
import { Tender } from "./tender";
import { emptyTicket } from "./ticket";

const NOTICE = /Selling needs a connection/;
const isCashDisabled = () => screen.getByText("Cash").getAttribute("aria-disabled") === "true";

/** Shows a ticket with a total, and then makes every request fail without telling the page. */
async function openAndDisconnect(): Promise<void> {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  configureClient();
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", async () => Response.json({ total_minor: 900, cash_minor: 900 }));
  const ticket = { ...emptyTicket(), lines: [{ product_id: "gimlet", quantity: 1, choices: [], note: "" }] };
  render(
    <QueryClientProvider client={new QueryClient()}>
      <Tender bar="bar" ticket={ticket} currency="EUR" />
    </QueryClientProvider>,
  );
  await waitFor(() => expect(isCashDisabled()).toBe(false));
  vi.stubGlobal("fetch", () => Promise.reject(new TypeError("gone")));
}

beforeAll(followNetwork);

afterEach(() => {
  cleanup();
  reportReachable("answers");
  client.setConfig({ baseUrl: "", fetch: undefined as never });
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it("stops selling at once when the browser reports that it is offline", async () => {
  await openAndDisconnect();
  act(() => void dispatchEvent(new Event("offline")));
  expect(screen.queryByText(NOTICE)).not.toBeNull();
  expect(isCashDisabled()).toBe(true);
});

it("notices an unreported loss of connection when it refreshes the total after ten seconds", async () => {
  await openAndDisconnect();
  expect(screen.queryByText(NOTICE)).toBeNull();
  act(() => void vi.advanceTimersByTime(10_000));
  await screen.findByText(NOTICE);
  expect(isCashDisabled()).toBe(true);
});
