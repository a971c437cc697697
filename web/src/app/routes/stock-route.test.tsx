import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import {
  createMemoryHistory,
  createRootRoute,
  createRoute,
  createRouter,
  RouterProvider,
} from "@tanstack/react-router";
import { render, screen, waitFor } from "@testing-library/react";
import { afterEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import { PARTY_LIST_HASH } from "~/lib/party-plan";
import { ShoppingRoute } from "./stock-route";

const PLAN = {
  product_ids: ["negroni"],
  guest_count: 10,
  drinks_per_guest: 3,
  is_menu_on: false,
  drinks: [{ product_id: "negroni", name: "Negroni", servings: 30, ordered: 3 }],
  to_buy: [],
  bought: [],
  to_make: [],
  added: [],
  to_check: [],
};

afterEach(() => {
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
});

it("never gives a reloaded party page the title of the regular shopping list", async () => {
  let respond: (() => void) | undefined;
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", (request: Request) => {
    return new Promise((resolve) => {
      if (request.url.endsWith("/party-plan")) respond = () => resolve(Response.json(PLAN));
    });
  });
  const slug = "den";
  const root = createRootRoute();
  const page = createRoute({
    getParentRoute: () => root,
    path: "/work/$bar",
    component: () => <ShoppingRoute bar={slug} />,
  });
  const history = createMemoryHistory({ initialEntries: [`/work/${slug}#${PARTY_LIST_HASH}`] });
  render(
    <QueryClientProvider client={new QueryClient()}>
      <RouterProvider router={createRouter({ routeTree: root.addChildren([page]), history })} />
    </QueryClientProvider>,
  );
  await waitFor(() => expect(respond).toBeDefined());
  const whileLoading = document.title;
  respond?.();
  await screen.findByText("Already ordered today: 3. The list covers the rest.");
  expect([whileLoading, document.title]).toEqual(["Loading · BiteByte", "Party · BiteByte"]);
});
