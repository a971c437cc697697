import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { fireEvent, render, screen } from "@testing-library/react";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import { PushOffer } from "./push-offer";

let sent: string[] = [];
let words = "";
let subscription: object | null = null;

const pushManager = {
  getSubscription: async () => subscription,
  subscribe: async ({ applicationServerKey }: { applicationServerKey: string }) => {
    subscription = { toJSON: () => ({ endpoint: `https://push.test/${applicationServerKey}`, keys: {} }) };
    return subscription;
  },
};

async function answer(request: Request): Promise<Response> {
  const { pathname } = new URL(request.url);
  if (request.method === "POST") sent.push(await request.text());
  return Response.json(pathname.endsWith("/push-key") ? { public_key: "key-of-the-bar" } : { id: "browser-1" });
}

function offer(): void {
  render(
    <QueryClientProvider client={new QueryClient()}>
      <PushOffer />
    </QueryClientProvider>,
  );
}

beforeEach(() => {
  sent = [];
  words = "";
  subscription = null;
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", answer);
  const put = async (_: string, kept: Response) => {
    words = await kept.text();
  };
  vi.stubGlobal("caches", { open: async () => ({ put }) });
  vi.stubGlobal("Notification", { permission: "default" });
  vi.stubGlobal("PushManager", {});
  vi.stubGlobal("isSecureContext", true);
  const registration = { pushManager };
  const serviceWorker = { ready: Promise.resolve(registration), getRegistration: async () => registration };
  Object.defineProperty(navigator, "serviceWorker", { value: serviceWorker, configurable: true });
});

afterEach(() => {
  document.body.replaceChildren();
  Reflect.deleteProperty(navigator, "serviceWorker");
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
});

it("subscribes the browser to order updates, and stores the texts for the service worker", async () => {
  offer();
  fireEvent.click(await screen.findByText("Notify me when it’s ready"));
  await screen.findByText("We’ll notify you when it’s ready, even if you close this page.");
  expect(sent).toEqual([expect.stringContaining("https://push.test/key-of-the-bar")]);
  expect(words).toContain("Order {number} is ready");
});

it("registers an existing subscription again, because the server drops it when a session ends", async () => {
  await pushManager.subscribe({ applicationServerKey: "known" });
  offer();
  await screen.findByText("We’ll notify you when it’s ready, even if you close this page.");
  expect(sent).toHaveLength(1);
});

it("explains when notifications are blocked or unsupported", () => {
  vi.stubGlobal("Notification", { permission: "denied" });
  offer();
  expect(document.body.textContent).toContain("are blocked in your browser. Keep this page open");
  document.body.replaceChildren();
  Reflect.deleteProperty(navigator, "serviceWorker");
  offer();
  expect(document.body.textContent).toContain("This browser doesn’t support notifications.");
});

it("explains that notifications need HTTPS when the page uses plain HTTP", () => {
  Reflect.deleteProperty(navigator, "serviceWorker");
  vi.stubGlobal("isSecureContext", false);
  offer();
  expect(document.body.textContent).toContain("Notifications require a secure (HTTPS) connection.");
});
