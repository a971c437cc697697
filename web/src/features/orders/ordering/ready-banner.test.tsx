import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import {
  createMemoryHistory,
  createRootRoute,
  createRoute,
  createRouter,
  RouterProvider,
} from "@tanstack/react-router";
import { act, render, screen, waitFor } from "@testing-library/react";
import { afterEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import { endSession, rememberAccount } from "~/lib/account-store";
import { setAwaitedIds } from "./awaited-orders";
import { ReadyBanner } from "./ready-banner";
import { dismissed } from "./ready-signal";

const LINE = { product_id: "sour", name: "Sour", quantity: 1 };

/** Shows the banner to a guest with a nut allergy. The orders are numbered from 1, and changed in that order. */
function show(path: string, statuses: string[], by = "bar", more = {}) {
  const orders = statuses.map((status, index) => {
    const step = { at: new Date(Date.now() + index * 1000).toISOString(), by };
    return {
      id: `${index + 1}`,
      number: index + 1,
      bar_id: "owl",
      status,
      lines: [LINE],
      history: [step, step],
      ...more,
    };
  });
  rememberAccount({ id: "ada", email: "", display_name: "Ada", role: "customer", allergens: ["nuts"] });
  setAwaitedIds(orders.map(({ id }) => id));
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", async ({ url }: Request) => {
    if (url.includes("/me/orders")) return Response.json({ items: orders.toReversed() });
    if (!url.endsWith("/orders/1")) return new Response(null, { status: 404 });
    return Response.json({ ...orders[0], lines: [{ ...LINE, label: { allergens: ["eggs", "nuts"] } }] });
  });
  const root = createRootRoute({ component: ReadyBanner });
  const routeTree = root.addChildren([createRoute({ getParentRoute: () => root, path: "/orders/$orderId" })]);
  render(
    <QueryClientProvider client={new QueryClient({ defaultOptions: { queries: { retry: false } } })}>
      <RouterProvider router={createRouter({ routeTree, history: createMemoryHistory({ initialEntries: [path] }) })} />
    </QueryClientProvider>,
  );
}

afterEach(() => {
  vi.useRealTimers();
  dismissed.set([]);
  endSession();
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
});

it.each([
  ["/", ["completed", "completed"], "bar", /is ready.*Order 2/],
  ["/", ["completed", "rejected"], "bar", /couldn’t take.*Order 2/],
  ["/", ["ready", "cancelled"], "customer", /is ready.*Order 1/],
  ["/orders/2", ["completed", "ready"], "bar", /is ready.*Order 1/],
])("announces the latest outcome that the guest cannot see at %s: %j", async (path, statuses, by, text) => {
  show(path, statuses, by);
  expect((await screen.findByRole("link")).textContent).toMatch(text);
});

it("warns that a ready drink has one of the guest's allergens", async () => {
  show("/", ["completed"]);
  expect(await screen.findByText("Sour · Contains nuts")).toBeDefined();
});

it("names the drink that staff removed from a waiting order", async () => {
  show("/", ["placed"], "customer", { changes: [{ kind: "removed", name: "Negroni", quantity: 1 }] });
  expect((await screen.findByRole("link")).textContent).toMatch(/changed this order.*Removed: 1 × Negroni/);
});

it("removes the banner of a served order by itself", async () => {
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
  show("/", ["completed"]);
  act(() => rememberAccount({ id: "ada", email: "", display_name: "Ada", role: "customer", allergens: [] }));
  await screen.findByText("Your drink is ready");
  await act(() => vi.advanceTimersByTimeAsync(8_000));
  await waitFor(() => expect(screen.queryByRole("link")).toBeNull());
});
