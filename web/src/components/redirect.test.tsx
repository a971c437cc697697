import {
  createMemoryHistory,
  createRootRoute,
  createRoute,
  createRouter,
  RouterProvider,
} from "@tanstack/react-router";
import { act, fireEvent, render, screen } from "@testing-library/react";
import { useState } from "react";
import { expect, test } from "vitest";
import { Redirect } from "./redirect";

/** Stands for a page that redirects once its data arrives. */
function Home() {
  const [hasData, setHasData] = useState(false);
  return hasData ? <Redirect to="/orders" /> : <button onClick={() => setHasData(true)}>Data</button>;
}

async function redirectWhileProfileLoads() {
  let finishLoading!: () => void;
  const profile = new Promise<void>((resolve) => (finishLoading = resolve));
  const root = createRootRoute();
  const getParentRoute = () => root;
  const routeTree = root.addChildren([
    createRoute({ getParentRoute, path: "/", component: Home }),
    createRoute({ getParentRoute, path: "/orders", component: () => "Orders" }),
    createRoute({ getParentRoute, path: "/profile", component: () => "Profile", loader: () => profile }),
  ]);
  const router = createRouter({ routeTree, history: createMemoryHistory() });
  render(<RouterProvider router={router} />);
  const data = await screen.findByText("Data");
  await act(async () => void router.navigate({ to: "/profile" }));
  await act(async () => fireEvent.click(data));
  return { history: router.history, finishLoading };
}

test("a page that the user is leaving does not redirect them", async () => {
  const { history, finishLoading } = await redirectWhileProfileLoads();
  expect(history.location.pathname).toBe("/profile");
  finishLoading();
  await screen.findByText("Profile");
});

test("it redirects after all if they go back before the next page has loaded", async () => {
  const { history } = await redirectWhileProfileLoads();
  await act(async () => history.back());
  await screen.findByText("Orders");
});
