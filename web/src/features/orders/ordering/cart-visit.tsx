import { waitFor } from "@testing-library/react";
import { createRequire } from "node:module";
import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import {
  createMemoryHistory,
  createRootRoute,
  createRoute,
  createRouter,
  RouterProvider,
} from "@tanstack/react-router";
import * as hooks from "react";
import { act } from "react";
import { createRoot } from "react-dom/client";
import { expect } from "vitest";
import { orderNamesOf } from "~/lib/order-names";
import { createStore, useStore } from "~/lib/store";
import { CartView } from "./cart-view";
import type { OfferedDrink } from "./ways-out";

/** The menu that the rendered cart receives. */
export const visitedMenu = createStore<ReadonlyMap<string, OfferedDrink>>(new Map());

// The router's store is CommonJS, so in tests it bypasses the Preact alias and imports React. Give it Preact's hooks.
createRequire(import.meta.url)("react")["__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE"].H = hooks;

const button = (name: string) =>
  [...document.querySelectorAll("button")].find(({ textContent }) => textContent === name);

/** Test helper that renders the cart in a router. Every other route shows only its URL. */
export function visitCart(bar: string, names = orderNamesOf()) {
  const root = createRootRoute();
  const cart = createRoute({
    getParentRoute: () => root,
    path: "/bars/$bar/cart",
    component: () => <CartView barId={bar} bar="bar" offered={useStore(visitedMenu)} names={names} currency="EUR" />,
  });
  const others = createRoute({ getParentRoute: () => root, path: "$", component: () => null });
  const router = createRouter({
    routeTree: root.addChildren([cart, others]),
    history: createMemoryHistory({ initialEntries: ["/bars/bar/cart"] }),
  });
  const place = document.body.appendChild(document.createElement("div"));
  const page = createRoot(place);
  void act(() =>
    page.render(
      <QueryClientProvider client={new QueryClient()}>
        <RouterProvider router={router as never} />
      </QueryClientProvider>,
    ),
  );
  return {
    place,
    close: () => page.unmount(),
    go: (address: string) => router.history.push(address),
    address: () => router.state.location.pathname,
    has: (text: string) => waitFor(() => expect(place.textContent).toContain(text)),
    tap: async (name: string) => {
      await waitFor(() => expect(button(name)).toBeDefined());
      void act(() => button(name)?.click());
    },
  };
}
