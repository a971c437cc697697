import { fireEvent, waitFor } from "@testing-library/react";
import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { act } from "react";
import { createRoot, type Root } from "react-dom/client";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import type { ProductPatch } from "~/client/types.gen";
import type { Product } from "./api";
import { DetailsDialog } from "./details-dialog";

const OPENED: Product = {
  id: "0199c82c-c000-7000-8000-000000000001",
  bar_id: "0199c82c-c000-7000-8000-000000000002",
  version: 1,
  name: "Sour",
  section: "Sours",
  description: "",
  price_minor: 900,
  currency: "EUR",
  status: "active",
  needs_price: false,
  eighty_sixed: false,
  servings_left: null,
  image: null,
  recipe: [],
  recipe_version: 1,
  hours: [],
  translations: [],
  glass: "coupe",
  method: "shake",
  garnish: "",
  abv_permille: 125,
  tags: ["sour"],
  allergens: ["eggs"],
  created_at: "2026-01-01T00:00:00.000Z",
};

let stored = OPENED;
const onClose = vi.fn();

/** Applies a change to the fake server's drink, as any client's request would. */
function save(change: ProductPatch): void {
  stored = { ...stored, ...(change as Partial<Product>), version: stored.version + 1 };
}

async function answer(request: Request): Promise<Response> {
  if (request.method === "PATCH") {
    if (request.headers.get("If-Match") !== `"${stored.version}"`)
      return Response.json({ code: "stale_version", detail: "Stale." }, { status: 412 });
    save((await request.json()) as ProductPatch);
  }
  return Response.json(stored);
}

let root: Root | undefined;

async function open() {
  const place = document.body; // A dialog is rendered in a portal, outside the page.
  root = createRoot(place.appendChild(document.createElement("div")));
  const queryClient = new QueryClient();
  /** Renders the dialog again with the current drink, as after a refetch of the list. */
  const refresh = () =>
    act(() =>
      root?.render(
        <QueryClientProvider client={queryClient}>
          <DetailsDialog bar="bar" product={stored} onClose={onClose} />
        </QueryClientProvider>,
      ),
    );
  void refresh();
  await waitFor(() => expect(place.querySelector("form")).not.toBeNull());
  const field = (label: string) => {
    const labels = [...place.querySelectorAll("label")];
    const found = labels.find(({ textContent }) => textContent.trim() === label);
    return (
      found?.querySelector("input") ?? place.querySelector<HTMLInputElement>(`#${CSS.escape(found?.htmlFor ?? "")}`)
    );
  };
  return {
    place,
    refresh,
    type: (label: string, value: string) => {
      const input = field(label);
      if (input !== null) fireEvent.input(input, { target: { value } });
    },
    tick: (label: string) => act(() => field(label)?.click()),
    submit: () =>
      act(
        () => void place.querySelector("form")?.dispatchEvent(new Event("submit", { bubbles: true, cancelable: true })),
      ),
  };
}

beforeEach(() => {
  stored = OPENED;
  onClose.mockClear();
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", answer);
});

afterEach(() => {
  act(() => root?.unmount()); // An open dialog would trap the focus in other test files.
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
  document.body.replaceChildren();
});

it.each(["before the list shows it", "after the list shows it"])(
  "keeps an allergen that a colleague added concurrently, %s",
  async (when) => {
    const dialog = await open();
    save({ allergens: ["eggs", "nuts"] });
    if (when.startsWith("after")) void dialog.refresh();
    void dialog.type("ABV (%)", "20");
    void dialog.submit();
    await waitFor(() => expect(onClose).toHaveBeenCalled());
    expect(stored).toMatchObject({ abv_permille: 200, allergens: ["eggs", "nuts"] });
  },
);

it("reports a conflicting edit, keeps the typed values, and saves them on a second submit", async () => {
  const dialog = await open();
  save({ allergens: ["eggs", "nuts"] });
  void dialog.refresh();
  void dialog.tick("milk");
  void dialog.submit();
  await waitFor(() => expect(dialog.place.textContent).toContain("Allergens: eggs, nuts"));
  expect(dialog.place.textContent).toContain("Someone else has just changed this.");
  expect(stored.allergens).toEqual(["eggs", "nuts"]);
  void dialog.tick("nuts");
  void dialog.submit();
  await waitFor(() => expect(onClose).toHaveBeenCalled());
  expect(stored.allergens).toEqual(["eggs", "milk", "nuts"]);
});

it("closes without saving if nothing was changed", async () => {
  const dialog = await open();
  void dialog.submit();
  expect(onClose).toHaveBeenCalled();
  expect(stored.version).toBe(1);
});

it.each([true, false])("completes a partial list of allergens only if confirmed: %s", async (isConfirmed) => {
  stored = { ...OPENED, allergens_partial: true };
  const sent: unknown[] = [];
  vi.stubGlobal("fetch", async (request: Request) => {
    sent.push(await request.clone().json());
    return answer(request);
  });
  const dialog = await open();
  void dialog.type("ABV (%)", "0");
  if (isConfirmed) void dialog.tick("It has no other allergens");
  void dialog.submit();
  await waitFor(() => expect(onClose).toHaveBeenCalled());
  expect(sent).toEqual([isConfirmed ? { abv_permille: 0, allergens: ["eggs"] } : { abv_permille: 0 }]);
});
