import { waitFor } from "@testing-library/react";
import { createRequire } from "node:module";
import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { createMemoryHistory, createRootRoute, createRouter, RouterProvider } from "@tanstack/react-router";
import * as hooks from "react";
import { act } from "react";
import { createRoot } from "react-dom/client";
import { afterEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import { accountStore } from "~/lib/account-store";
import { StaffView } from "./staff-view";

// The router's store is CommonJS, so in tests it bypasses the Preact alias and imports React. Give it Preact's hooks.
createRequire(import.meta.url)("react")["__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE"].H = hooks;

afterEach(() => {
  client.setConfig({ baseUrl: "" });
  accountStore.set(null);
  vi.unstubAllGlobals();
  document.body.replaceChildren();
});

it("offers to copy the link of an invitation", async () => {
  client.setConfig({ baseUrl: "http://bar.test" });
  const staff = [{ account_id: "ada", display_name: "Ada", role: "owner" }];
  vi.stubGlobal("fetch", async ({ method, url }: Request) =>
    Response.json(method === "POST" ? { code: "c0de" } : { items: url.endsWith("/staff") ? staff : [] }),
  );
  accountStore.set({ id: "ada", email: "ada@bar.test", display_name: "Ada", role: "merchant" });
  const queryClient = new QueryClient();
  queryClient.setQueryData(["staff", "bar"], staff);
  const root = createRootRoute({ component: () => <StaffView bar="bar" /> });
  const router = createRouter({ routeTree: root, history: createMemoryHistory() });
  await router.load();
  const place = document.body.appendChild(document.createElement("div"));
  const page = createRoot(place);
  void act(() =>
    page.render(
      <QueryClientProvider client={queryClient}>
        <RouterProvider router={router as never} />
      </QueryClientProvider>,
    ),
  );
  const button = (name: string) =>
    [...place.querySelectorAll("button")].find(({ textContent }) => textContent === name);
  void act(() => button("Invite a bartender")?.click());
  await waitFor(() =>
    expect(place.querySelector("[data-testid=invitation-link]")?.textContent).toContain("/join/bar#c0de"),
  );
  expect(button("Copy link")).toBeDefined();
  void act(() => page.unmount());
});
