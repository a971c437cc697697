import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { fireEvent, render, screen } from "@testing-library/react";
import { afterEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import { DestinationsView } from "./destinations-view";

const subscribe = async ({ applicationServerKey }: { applicationServerKey: string }) => ({
  toJSON: () => ({ endpoint: `https://push.test/${applicationServerKey}` }),
});

afterEach(() => {
  document.body.replaceChildren();
  localStorage.clear();
  Reflect.deleteProperty(navigator, "serviceWorker");
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
});

it("registers this browser for push alerts, and then hides the offer", async () => {
  const items: object[] = [];
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", async (request: Request) => {
    if (request.url.endsWith("/push-key")) return Response.json({ public_key: "key" });
    if (request.method === "GET") return Response.json({ items, topics: ["stock_low"] });
    items.push({ id: "browser-1", kind: "push", topics: [], error: null, ...(await request.json()) });
    return Response.json(items[0]);
  });
  vi.stubGlobal("Notification", { permission: "default" });
  vi.stubGlobal("PushManager", {});
  const value = { ready: Promise.resolve({ pushManager: { subscribe } }) };
  Object.defineProperty(navigator, "serviceWorker", { value, configurable: true });
  render(
    <QueryClientProvider client={new QueryClient()}>
      <DestinationsView />
    </QueryClientProvider>,
  );
  fireEvent.click(await screen.findByText("Get alerts on this device"));
  await screen.findByText("Send test");
  expect(items).toMatchObject([{ name: "My phone", endpoint: "https://push.test/key" }]);
  expect(screen.queryByText("Get alerts on this device")).toBeNull();
});
