import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { createMemoryHistory, createRootRoute, createRouter, RouterContextProvider } from "@tanstack/react-router";
import { cleanup, fireEvent, render, screen, waitFor } from "@testing-library/react";
import type { ReactNode } from "react";
import { afterEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import type { QuotedFoodAnswer as Food } from "~/client/types.gen";
import { Mentions } from "./mentions";
import { Duplicate, Uncounted } from "./suggestions";

vi.mock("~/components/dialog", () => ({ Dialog: ({ children }: { children: ReactNode }) => children }));

afterEach(() => {
  cleanup();
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
});

/** Renders `content`, and returns the bodies of its writes by ingredient id. */
function show(content: ReactNode) {
  const written: Record<string, unknown> = {};
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", async (request: Request) => {
    const id = /(?:ingredients|products)\/(\w+)/.exec(request.url)?.[1];
    if (id !== undefined) written[id] = await request.json();
    return Response.json({ version: 2, items: [], next_cursor: null });
  });
  const router = createRouter({ routeTree: createRootRoute(), history: createMemoryHistory() });
  render(
    <QueryClientProvider client={new QueryClient()}>
      <RouterContextProvider router={router as never}>{content}</RouterContextProvider>
    </QueryClientProvider>,
  );
  return written;
}

const tap = (name: string | RegExp) => fireEvent.click(screen.getByRole("button", { name }));

it("marks all uncounted ingredients as available with one tap", async () => {
  const uncounted = ["gin", "lime"].map((id) => ({ ingredient_id: id, name: id }));
  const written = show(<Uncounted bar="owl" subject={uncounted} />);
  tap("Yes, all in stock");
  await waitFor(() => expect(written).toEqual({ gin: { tracking: "ample" }, lime: { tracking: "ample" } }));
});

it("merges a duplicate into the older ingredient once that is confirmed", async () => {
  const into = { ingredient_id: "old", name: "Beefeater" };
  const written = show(<Duplicate bar="owl" subject={{ ingredient_id: "new", name: "Beefeater Gin", into }} />);
  tap("Merge");
  expect(written).toEqual({});
  fireEvent.click(screen.getAllByRole("button", { name: "Merge" }).at(-1)!);
  await waitFor(() => expect(written).toEqual({ new: { into_id: "old" } }));
});

it("asks once about a drink's foods, and keeps the earlier answers", async () => {
  const [earlier, gin] = ["rum", "gin"].map((name) => ({ name, quote: `Or use ${name}.` })) as [Food, Food];
  const mentions = [{ ...gin, has_alcohol: true, allergens: [] }];
  const fizz = { product_id: "fizz", name: "Fizz", version: 1, mentions, not_in_drink: [earlier] };
  const written = show(<Mentions bar="owl" question={fizz} />);
  screen.getByRole("group", { name: "Fizz: does it contain alcohol?" });
  tap("Not in the drink");
  await waitFor(() => expect(written).toEqual({ fizz: { not_in_drink: [earlier, gin] } }));
});

it("asks about an option on its own, and links to the modifiers", () => {
  const mentions = [{ name: "Boozy foam", quote: "Fizz", has_alcohol: true, allergens: [], is_option: true }];
  show(<Mentions bar="owl" question={{ product_id: "f", name: "Fizz", version: 1, mentions, not_in_drink: [] }} />);
  screen.getByRole("group", { name: "Fizz + Boozy foam: does it contain alcohol?" });
  expect(screen.getByText("Add to the option").getAttribute("href")).toMatch(/\/owl\/drinks\/f\/choices$/);
});
