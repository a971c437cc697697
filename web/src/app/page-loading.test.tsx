import {
  createMemoryHistory,
  createRootRoute,
  createRoute,
  createRouter,
  Outlet,
  RouterProvider,
} from "@tanstack/react-router";
import { render, screen, waitFor } from "@testing-library/react";
import { Suspense } from "react";
import { afterEach, expect, it, vi } from "vitest";
import { lazyOptional } from "~/lib/lazy-optional";
import { page } from "./page-loading";
import { router } from "./router";

const failImport = () => Promise.reject(new TypeError("Failed to fetch dynamically imported module: /reports.js"));

/** Opens a page whose code is missing, in a shell that lacks an optional part too. Returns the spy on reloading. */
function openMissingPage() {
  const Bell = lazyOptional(failImport);
  const root = createRootRoute({
    component: () => (
      <>
        <nav>
          <Suspense>
            <Bell />
          </Suspense>
        </nav>
        <Outlet />
      </>
    ),
  });
  const component = page<{ Reports: () => null }, "Reports">(failImport, "Reports");
  const routeTree = root.addChildren([createRoute({ getParentRoute: () => root, path: "/", component })]);
  const defaultErrorComponent = router.options.defaultErrorComponent!;
  render(
    <RouterProvider router={createRouter({ routeTree, history: createMemoryHistory(), defaultErrorComponent })} />,
  );
  return vi.spyOn(location, "reload").mockReturnValue();
}

afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
  sessionStorage.clear();
});

it("keeps the shell and does not reload when a page's code is missing because the node is down", async () => {
  vi.stubGlobal("fetch", () => Promise.reject(new TypeError("Failed to fetch")));
  const reload = openMissingPage();
  await screen.findByRole("button", { name: "Try again" });
  expect(screen.queryByRole("navigation")).not.toBeNull();
  expect(reload).not.toHaveBeenCalled();
});

it("reloads when a running node no longer has a page's code", async () => {
  vi.stubGlobal("fetch", async () => new Response());
  const reload = openMissingPage();
  await waitFor(() => expect(reload).toHaveBeenCalled());
});
