import { waitFor } from "@testing-library/react";
import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { act } from "react";
import { createRoot } from "react-dom/client";
import { afterEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import type { Order } from "./api";
import { useMoves } from "./use-moves";

const order = (id: string, status: Order["status"]) => ({ id, number: 7, status, version: 4 }) as Order;

afterEach(() => {
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
});

it("undo reverts the latest pickup first, and then the step before it", async () => {
  const asked: string[] = [];
  let version = 4;
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", async (request: Request) => {
    const [id, action] = new URL(request.url).pathname.split("/").slice(-2);
    asked.push(`${action} ${id} ${request.headers.get("If-Match")}`);
    version += 1;
    return Response.json({ ...order(id ?? "", id === "e" ? "rejected" : "ready"), version });
  });
  let moves: ReturnType<typeof useMoves> | undefined;
  function Board() {
    moves = useMoves("bar");
    return null;
  }
  const page = createRoot(document.createElement("div"));
  await act(async () =>
    page.render(
      <QueryClientProvider client={new QueryClient()}>
        <Board />
      </QueryClientProvider>,
    ),
  );
  const does = async (action: () => void, ...requests: string[]) => {
    asked.length = 0;
    await act(async () => action());
    await waitFor(() => expect(asked).toEqual(requests));
    await act(async () => new Promise((resolve) => setTimeout(resolve)));
  };
  await does(() => moves?.move({ order: order("a", "preparing"), to: "ready" }), 'transitions a "4"');
  await does(
    () => moves?.move({ order: order("a", "ready"), to: "completed" }, { order: order("b", "ready"), to: "completed" }),
    'transitions a "4"',
    'transitions b "4"',
  );
  await does(() => moves?.lastStep?.undo?.(), 'recall a "6"', 'recall b "7"');
  await does(() => moves?.lastStep?.undo?.(), 'recall a "8"');
  await does(() => moves?.lastStep?.undo?.());
  await does(
    () => moves?.move({ order: order("c", "placed"), to: "completed" }),
    ...[4, 11, 12, 13].map((seen) => `transitions c "${seen}"`),
  );

  // A later pour is undone first. A failed attempt must not let the next tap reach the order.
  const undoPour = vi.fn<() => void>();
  let removePour: (() => void) | undefined;
  await does(() => (removePour = moves?.addStep({ text: "Poured", undo: undoPour })));
  await does(() => moves?.lastStep?.undo?.());
  await does(() => moves?.lastStep?.undo?.());
  expect(undoPour).toHaveBeenCalledTimes(2);
  await does(() => removePour?.());
  await does(() => moves?.lastStep?.undo?.(), ...[14, 15, 16].map((seen) => `recall c "${seen}"`));

  // A rejection cannot be undone, so no Undo may stand beside it.
  await does(() => moves?.move({ order: order("d", "preparing"), to: "ready" }), 'transitions d "4"');
  await does(() => moves?.move({ order: order("e", "placed"), to: "rejected" }), 'transitions e "4"');
  expect(moves?.lastStep).toEqual({ text: "Order 7: Rejected", undo: null });
  page.unmount();
});
