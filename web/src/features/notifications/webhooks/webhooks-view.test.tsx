import { fireEvent, screen, waitFor } from "@testing-library/react";
import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { act } from "react";
import { createRoot } from "react-dom/client";
import { afterEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import { WebhooksView } from "./webhooks-view";

afterEach(() => {
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
  document.body.replaceChildren();
});

it("shows a new webhook's secret with a copy button", async () => {
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", async ({ method }: Request) =>
    Response.json(method === "POST" ? { secret: "whsec_1" } : { items: [] }),
  );
  const queryClient = new QueryClient();
  queryClient.setQueryData(["webhooks", "bar"], []);
  const place = document.body.appendChild(document.createElement("div"));
  const page = createRoot(place);
  void act(() =>
    page.render(
      <QueryClientProvider client={queryClient}>
        <WebhooksView bar="bar" />
      </QueryClientProvider>,
    ),
  );
  fireEvent.click(screen.getByText("New webhook"));
  fireEvent.submit(await screen.findByLabelText("URL"));
  await waitFor(() => expect(place.querySelector("[data-testid=webhook-secret]")?.textContent).toBe("whsec_1"));
  expect(screen.getAllByText("Copy secret")).toHaveLength(1);
  void act(() => page.unmount());
});
