import {
  createMemoryHistory,
  createRootRoute,
  createRoute,
  createRouter,
  RouterProvider,
} from "@tanstack/react-router";
import { render, screen } from "@testing-library/react";
import { afterEach, expect, it } from "vitest";
import { writeStored } from "~/lib/storage";
import { VisitEnded } from "./visit-ended";

afterEach(() => writeStored("seat", null));

it.each([
  ["Your session has ended", { accountId: "ada", barId: "owl", tableId: "7" }],
  ["Password", null],
])("asks for a password only if the browser has not joined a table: %s", async (text, seat) => {
  writeStored("seat", seat);
  const root = createRootRoute();
  const routeTree = root.addChildren([
    createRoute({ getParentRoute: () => root, path: "/", component: VisitEnded }),
    createRoute({ getParentRoute: () => root, path: "/sign-in", component: () => <p>Password</p> }),
  ]);
  render(<RouterProvider router={createRouter({ routeTree, history: createMemoryHistory() })} />);
  expect(await screen.findByText(text)).toBeDefined();
});
