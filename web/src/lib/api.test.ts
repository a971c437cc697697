import { expect, it } from "vitest";
import { setTraceHeader } from "~/lib/api";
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
