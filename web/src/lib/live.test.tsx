import { QueryClient, QueryClientProvider, useQuery } from "@tanstack/react-query";
import { cleanup, render } from "@testing-library/react";
import { act, useState } from "react";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { accountStore } from "~/lib/account-store";
import { useIsConnectionLost } from "~/lib/connection";
import { followers, useTopic } from "~/lib/live";
import { startLive } from "~/lib/live-stream";
import { useRefreshOn } from "~/lib/refresh-on";

let streams: { topics: string | null; body: ReadableStreamDefaultController; signal: AbortSignal }[];
let stopLive: () => void;
const onPoll = vi.fn();

beforeEach(() => {
  vi.useFakeTimers();
  accountStore.set(null);
  followers.set([]);
  streams = [];
  onPoll.mockClear();
  vi.stubGlobal("fetch", async (url: string, { signal }: { signal: AbortSignal }) => {
    const topics = new URLSearchParams(url.split("?")[1]).get("topics");
    return new Response(new ReadableStream({ start: (body) => void streams.push({ topics, body, signal }) }));
  });
  stopLive = startLive();
});

afterEach(() => {
  cleanup();
  stopLive();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

function Topic({ name }: { name: string }) {
  const [shown, setShown] = useState("");
  useTopic(name, { onState: ({ items }) => setShown(Object.entries(items).join(" ")), onPoll });
  return useIsConnectionLost() ? "lost" : shown;
}

const open = () => streams.filter(({ signal }) => !signal.aborted).map(({ topics }) => topics);
const pass = (ms: number) => act(async () => void (await vi.advanceTimersByTimeAsync(ms)));

async function show(name: string) {
  const page = render(<Topic name={name} />);
  await pass(1);
  return page;
}

function send(kind: string, items: object) {
  const data = JSON.stringify({ topic: "menu:a", index: 1, items });
  streams.at(-1)?.body.enqueue(new TextEncoder().encode(`event: ${kind}\ndata: ${data}\n\n`));
  return pass(1);
}

it("uses one stream for all topics, and drops topics that have no subscriber", async () => {
  await show("menu:a");
  const second = await show("bar:a");
  expect(open()).toEqual(["bar:a,menu:a"]);
  second.unmount();
  await pass(6_000);
  expect(open()).toEqual(["menu:a"]);
});

it("applies updates, and gives a later subscriber the current state without a request", async () => {
  await show("menu:a");
  await send("snapshot", { gin: 1, rum: 2 });
  await send("update", { gin: null, rye: 3 });
  expect((await show("menu:a")).container.textContent).toBe("rum,2 rye,3");
  await pass(21_000);
  expect(streams).toHaveLength(1);
  expect(onPoll).not.toHaveBeenCalled();
});

it("reads a page's data once if its topic is open already, and again after an event", async () => {
  await show("menu:a");
  await send("snapshot", { since: 1 });
  const queryFn = vi.fn(async () => "gin");
  function Stock() {
    const { data } = useQuery({ queryKey: ["read-once"], queryFn });
    useRefreshOn("a", /^stock/, ["read-once"], { topic: "menu:a" });
    return data;
  }
  render(
    <QueryClientProvider client={new QueryClient()}>
      <Stock />
    </QueryClientProvider>,
  );
  await pass(100);
  expect(queryFn).toHaveBeenCalledOnce();
  await send("update", { "stock.changed": 2 });
  expect(queryFn).toHaveBeenCalledTimes(2);
});

it("does not give one account's state to the next", async () => {
  await show("menu:a");
  await send("snapshot", { gin: 1 });
  accountStore.set({ id: "ada", email: "ada@example.com", display_name: "Ada", role: "merchant" });
  expect((await show("menu:a")).container.textContent).toBe("");
});

it("drops items that were removed while the stream was disconnected", async () => {
  const { container } = await show("menu:a");
  await send("snapshot", { gin: 1 });
  streams[0]?.body.close();
  await pass(1_100);
  await send("snapshot", { rum: 2 });
  expect(container.textContent).toBe("rum,2");
});

it("falls back to polling when a proxy buffers the stream", async () => {
  await show("menu:a");
  await pass(21_000);
  expect(onPoll).toHaveBeenCalledOnce();
});

it("falls back to polling and clears the reconnecting state when the API refuses the stream", async () => {
  const fetch = vi
    .fn(async () => new Response("{}", { status: 404, headers: { "content-type": "application/problem+json" } }))
    .mockRejectedValueOnce(new TypeError("refused"));
  vi.stubGlobal("fetch", fetch);
  const { container } = await show("bar:gone");
  await pass(450);
  expect(container.textContent).toBe("lost");
  await pass(600);
  expect(container.textContent).toBe("");
  expect(fetch).toHaveBeenCalledTimes(2);
  await pass(10_000);
  expect(onPoll).toHaveBeenCalledTimes(2);
});
