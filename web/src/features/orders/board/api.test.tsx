import { waitFor } from "@testing-library/react";
import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { act } from "react";
import { createRoot } from "react-dom/client";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import { startLive } from "~/lib/live-stream";
import { useLiveOrders, useWorkingOrders } from "./api";

let orders: string[] = [];
let askedCount = 0;
/** The fake server delays its queue responses until this promise resolves. */
let way = Promise.resolve();
let streamWay = Promise.resolve();
let beginStream: () => void;
let arrive: () => void;

/** A fake server whose event stream sends one snapshot and nothing more. */
async function answer(request: Request | string, init?: RequestInit): Promise<Response> {
  if (typeof request === "string") {
    await streamWay;
    const items = { sequence: orders, expires_at: {}, ...Object.fromEntries(orders.map((id) => [id, { id }])) };
    return new Response(
      new ReadableStream({
        start(stream) {
          stream.enqueue(
            new TextEncoder().encode(
              `event: snapshot\ndata: ${JSON.stringify({ topic: "board:bar", index: 7, items })}\n\n`,
            ),
          );
          init?.signal?.addEventListener("abort", () => stream.error(new DOMException("", "AbortError")));
        },
      }),
    );
  }
  if (!request.url.includes("/queue")) return Response.json({ items: [], next_cursor: null });
  askedCount += 1;
  const answered = Response.json({ items: orders.map((id) => ({ id })) });
  await way;
  return answered;
}

function Board() {
  useLiveOrders("bar");
  return (
    <p>
      {useWorkingOrders("bar")
        .data?.map(({ id }) => id)
        .join(" ")}
    </p>
  );
}

function visitBoard(queryClient: QueryClient) {
  const place = document.body.appendChild(document.createElement("div"));
  const page = createRoot(place);
  const stopLive = startLive();
  void act(() =>
    page.render(
      <QueryClientProvider client={queryClient}>
        <Board />
      </QueryClientProvider>,
    ),
  );
  return {
    shows: (text: string) => waitFor(() => expect(place.textContent).toBe(text)),
    leave: () => {
      page.unmount();
      stopLive();
    },
  };
}

const createQueryClient = () => new QueryClient({ defaultOptions: { queries: { staleTime: 5_000 } } });

beforeEach(() => {
  askedCount = 0;
  way = streamWay = Promise.resolve();
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", answer);
});

afterEach(() => {
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
  document.body.replaceChildren();
});

it("shows an order that arrived while the board was briefly closed", async () => {
  const queryClient = createQueryClient();
  orders = ["first"];
  const board = visitBoard(queryClient);
  await board.shows("first");
  board.leave();
  orders = ["first", "second"];
  const again = visitBoard(queryClient);
  await again.shows("first second");
  again.leave();
});

it("shows an order placed between the first queue response and the start of the stream", async () => {
  way = new Promise((resolve) => {
    arrive = resolve;
  });
  streamWay = new Promise((resolve) => {
    beginStream = resolve;
  });
  orders = ["first"];
  const queryClient = createQueryClient();
  const board = visitBoard(queryClient);
  await waitFor(() => expect(askedCount).toBe(1));
  orders = ["first", "second"];
  beginStream();
  await board.shows("first second");
  arrive();
  await waitFor(() => expect(queryClient.isFetching()).toBe(0));
  expect(queryClient.getQueryData(["board", "bar"])).toHaveLength(2);
  await board.shows("first second");
  board.leave();
});
