import { fireEvent, waitFor } from "@testing-library/react";
import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { act } from "react";
import { createRoot } from "react-dom/client";
import { afterEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import { SettingsView } from "./settings-view";

const BAR = {
  name: "Night Owl",
  slug: "night-owl",
  currency: "EUR",
  timezone: "Europe/Paris",
  day_begins_at: "00:00",
  day_begins_from: null,
};

afterEach(() => {
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
  document.body.replaceChildren();
});

it("explains which day night orders count towards, and when a change takes effect", async () => {
  const sent = vi.fn();
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", async (request: Request) => {
    sent(request.method, await request.json());
    return Response.json({ ...BAR, day_begins_at: "05:00", day_begins_from: "2999-01-01" });
  });
  const queryClient = new QueryClient({ defaultOptions: { queries: { staleTime: Infinity } } });
  queryClient.setQueryData(["bar", "night-owl"], BAR);
  const place = document.body.appendChild(document.createElement("div"));
  const page = createRoot(place);
  const text = (name: string) => place.querySelector(`[data-testid=${name}]`)?.textContent;
  void act(() =>
    page.render(
      <QueryClientProvider client={queryClient}>
        <SettingsView bar="night-owl" />
      </QueryClientProvider>,
    ),
  );
  expect(text("night-in-words")).toContain("Orders after midnight count towards the next day");
  const select = place.querySelector("select");
  if (select === null) throw new Error("there is nothing to choose");
  fireEvent.change(select, { target: { value: "05:00" } });
  await waitFor(() => expect(text("night-in-words")).toMatch(/^Orders before 0?5:00.* count towards the previous day/));
  expect(sent).toHaveBeenCalledWith("PATCH", { day_begins_at: "05:00" });
  expect(text("night-from")).toContain("January 1");
  void act(() => page.unmount());
});
