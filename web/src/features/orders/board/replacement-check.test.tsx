import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { render, waitFor } from "@testing-library/react";
import { afterEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import type { OrderLineAnswer } from "~/client/types.gen";
import { ReplacementCheck } from "./replacement-check";

const LINE = {
  name: "Martini",
  note: "",
  no_substitutes: true,
  label: { allergens: ["sulphites"] },
} as OrderLineAnswer;

afterEach(() => {
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
});

it.each([
  [200, /no substitutes.New allergens: nutsMartini/],
  [409, /no substitutes.*Couldn’t load its allergens/],
])("shows the guest's wish and what is known of the replacement's allergens: %i", async (status, text) => {
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", async () => Response.json({ lines: [{ allergens: ["nuts", "sulphites"] }] }, { status }));
  const { container } = render(
    <QueryClientProvider client={new QueryClient({ defaultOptions: { queries: { retry: false } } })}>
      <ReplacementCheck bar="owl" line={LINE} replacement={{ product_id: "martini", quantity: 1 }} />
    </QueryClientProvider>,
  );
  await waitFor(() => expect(container.textContent).toMatch(text));
});
