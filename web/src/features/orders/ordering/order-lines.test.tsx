import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { render, screen } from "@testing-library/react";
import { afterEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import { OrderLines } from "./order-lines";
import { useOrder } from "./orders-api";

const LINE = { product_id: "sour", name: "Sour", quantity: 1, total_minor: 0 };
const ORDER = { id: "order-7", bar_id: "owl", currency: "EUR", total_minor: 0, lines: [LINE] };

function Summary() {
  const { data } = useOrder(ORDER.id);
  return data && <OrderLines order={data} />;
}

afterEach(() => {
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
});

it("says that allergens are not declared only once the order's labels have loaded", async () => {
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", async ({ url }: Request) =>
    url.endsWith(ORDER.id) ? Response.json(ORDER) : new Response(null, { status: 404 }),
  );
  const queryClient = new QueryClient({ defaultOptions: { queries: { retry: false } } });
  queryClient.setQueryData(["orders"], { pages: [{ items: [ORDER] }] });
  render(
    <QueryClientProvider client={queryClient}>
      <Summary />
    </QueryClientProvider>,
  );
  expect(screen.getByRole("listitem").textContent).not.toContain("Allergens");
  await screen.findByText("Allergens not declared");
});
