import { onlineManager } from "@tanstack/react-query";
import { expect, it, onTestFinished, vi } from "vitest";
import { client } from "~/client/client.gen";
import { configureClient, setTraceHeader } from "~/lib/api";
import { reportReachable } from "~/lib/connection";
import { createIdempotencyKey } from "~/lib/idempotency";

function traceparentOf(headers: Headers): string {
  setTraceHeader(headers);
  return headers.get("traceparent") ?? "";
}

it("gives each request without an idempotency key a new trace id", () => {
  const [first, second] = [traceparentOf(new Headers()), traceparentOf(new Headers())];
  expect(first).toMatch(/^00-[0-9a-f]{16}([0-9a-f]{16})-\1-00$/u);
  expect(second).not.toBe(first);
});

it("gives all requests with the same idempotency key the same trace id", () => {
  const headers = { "Idempotency-Key": createIdempotencyKey() };
  expect(traceparentOf(new Headers(headers))).toBe(traceparentOf(new Headers(headers)));
});

it.each([
  [502, false],
  [504, false],
  [520, false],
  [524, false],
  [530, false],
  [500, true],
  [503, true],
  [507, true],
])("after a %i response, takes the bar for reachable: %s", async (status, isOnline) => {
  const { fetch } = client.getConfig();
  onTestFinished(() => {
    reportReachable("answers");
    client.setConfig({ fetch });
    vi.unstubAllGlobals();
  });
  vi.stubGlobal("fetch", async () => new Response("<html>", { status }));
  configureClient();
  await client.get({ url: "http://bar.test/api/v1/bars" });
  expect(onlineManager.isOnline()).toBe(isOnline);
});
