import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { render } from "@testing-library/react";
import { afterEach, expect, test, vi } from "vitest";
import { client } from "~/client/client.gen";
import { NewStockDialog } from "./new-stock-dialog";

const PROSECCO = { ingredient_id: "p", name: "prosecco" };
const RESPONSES = {
  items: [{ ...PROSECCO, available: { unit: "ml" } }],
  unchecked: [{ ...PROSECCO, has_label: true, abv_permille: null, typical_allergens: ["sulphites"] }],
  bottles: [{ name: "prosecco", abv_permille: 110 }],
};

afterEach(() => {
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
});

test("a known kind gets its typical ABV, and its allergens are offered for the host to confirm", async () => {
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", async () => Response.json(RESPONSES));
  const view = render(
    <QueryClientProvider client={new QueryClient()}>
      <NewStockDialog bar="owl" ingredientIds={["p"]} onClose={() => undefined} />
    </QueryClientProvider>,
  );
  expect(await view.findByLabelText("ABV (%)")).toHaveProperty("value", "11");
  const sulphites = view.getByLabelText(/sulphites/i);
  expect(sulphites).toHaveProperty("checked", false);
  expect(sulphites.closest("details")).toBeNull();
  view.unmount();
});
