import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { cleanup, fireEvent, render, screen, waitFor } from "@testing-library/react";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import type { Product } from "./api";
import { PriceInput } from "./row-controls";

const MARTINEZ = {
  id: "martinez",
  version: 1,
  name: "Martinez",
  price_minor: 1250,
  currency: "EUR",
  recipe: [],
  tags: [],
} as unknown as Product;

let stored = MARTINEZ;
let saves: unknown[] = [];

async function answer(request: Request): Promise<Response> {
  if (request.method === "GET") return Response.json(stored);
  if (request.headers.get("If-Match") !== `"${stored.version}"`) {
    return Response.json({ code: "stale_version", detail: "Stale." }, { status: 412 });
  }
  saves.push(await request.json());
  return Response.json(stored);
}

function typePrice(value: string): HTMLInputElement {
  render(
    <QueryClientProvider client={new QueryClient()}>
      <PriceInput bar="bar" product={MARTINEZ} />
    </QueryClientProvider>,
  );
  const input = screen.getByLabelText<HTMLInputElement>("Price of Martinez");
  fireEvent.input(input, { target: { value } });
  return input;
}

beforeEach(() => {
  stored = MARTINEZ;
  saves = [];
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", answer);
});

afterEach(() => {
  cleanup();
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
});

it("saves a tenfold price only after it is confirmed", async () => {
  const input = typePrice("1350");
  expect(screen.queryByRole("alert")).toBeNull();
  fireEvent.keyDown(input, { key: "Enter" });
  fireEvent.blur(input);
  expect((await screen.findByRole("alert")).textContent).toContain("€12.50");
  expect(saves).toEqual([]);
  fireEvent.click(screen.getByText("Yes, 1350 is correct"));
  await waitFor(() => expect(saves).toEqual([{ price: "1350" }]));
});

it("offers to keep a colleague's price after a conflict", async () => {
  stored = { ...MARTINEZ, version: 2, price_minor: 1400 };
  const input = typePrice("13");
  fireEvent.keyDown(input, { key: "Enter" });
  const message = (await screen.findByRole("alert")).textContent;
  expect(message).toContain("€14.00");
  expect(message).not.toContain("close");
  const keep = screen.getByText("Keep their price");
  fireEvent.blur(input, { relatedTarget: keep });
  fireEvent.click(keep);
  await waitFor(() => expect(screen.queryByRole("alert")).toBeNull());
  expect(input.value).not.toBe("13");
  expect(saves).toEqual([]);
});
