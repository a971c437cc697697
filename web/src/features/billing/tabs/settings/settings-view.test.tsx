import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { act, fireEvent, render, screen, waitFor } from "@testing-library/react";
import { afterEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import { TabSettingsView } from "./settings-view";

const SETTINGS = {
  version: 1,
  is_on: true,
  prices_include_tax: true,
  shares_by_table: false,
  needs_certified_device: false,
  seller: { name: "", address: "", country: "", tax_id: "", footer: "" },
  iban: "",
  upi_id: "",
  cash_step_minor: 1,
  tip_percents: [5],
  tax_classes: [],
  deposits: [],
  provider: null,
};

afterEach(() => {
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
});

it("keeps the input when a colleague saves, and asks before it overwrites their change", async () => {
  let stored = SETTINGS;
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", async (request: Request) => {
    if (!request.url.includes("/tab-settings")) return Response.json({ items: [], sections: [] });
    if (request.method === "PUT") {
      if (request.headers.get("If-Match") !== `"${stored.version}"`)
        return Response.json({ code: "stale_version", detail: "Stale." }, { status: 412 });
      stored = { ...stored, ...((await request.json()) as object), version: stored.version + 1 };
    }
    return Response.json(stored);
  });
  const queryClient = new QueryClient();
  render(
    <QueryClientProvider client={queryClient}>
      <TabSettingsView bar="bar" currency="EUR" />
    </QueryClientProvider>,
  );
  fireEvent.input(await screen.findByLabelText("Legal name"), { target: { value: "Owl Ltd" } });
  stored = { ...stored, version: 2, tip_percents: [10], needs_certified_device: true };
  await act(() => queryClient.invalidateQueries());
  await screen.findByText(/requires a certified till/);
  const name = screen.getByLabelText<HTMLInputElement>("Legal name");
  expect(name.value).toBe("Owl Ltd");
  fireEvent.submit(name);
  await screen.findByText(/Save again to overwrite/);
  expect(stored.version).toBe(2);
  fireEvent.submit(name);
  await waitFor(() => expect(stored.seller.name).toBe("Owl Ltd"));
});
