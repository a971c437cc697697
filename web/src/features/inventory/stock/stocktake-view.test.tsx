import { fireEvent, waitFor } from "@testing-library/react";
import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { act } from "react";
import { createRoot } from "react-dom/client";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import { writeKeptCounts } from "./kept-counts";
import { StocktakeView } from "./stocktake-view";

let onHand = "500";
let pack: object | null = null;
let lines: object[] = [];
let isReachable = true;
let finishedAt: string | null = null;
let refusal = "";
const counted = vi.fn();

const stocktake = () => ({ id: "1", finished_at: finishedAt, lines });

async function answer(request: Request | string): Promise<Response> {
  if (typeof request === "string") return new Response(new ReadableStream()); // An event stream that stays silent.
  const quantity = { amount: onHand, unit: "ml", base: Number(onHand) * 1000, base_unit: "ul" };
  const stock = { on_hand: quantity, shortfall: { ...quantity, amount: "0", base: 0 } };
  const ingredient = { id: "2", name: "Gin", unit: "ml", tracking: "exact", pack, stock };
  if (request.method === "POST") {
    if (!isReachable) throw new TypeError("no network");
    if (request.url.endsWith("/stock-checks")) return Response.json({ doubts: [] });
    if (refusal) return Response.json({ status: 409, code: refusal, title: "Refused", detail: "" }, { status: 409 });
    counted(await request.json());
    lines = [{ ingredient_id: "2", at: "now", counted: quantity, variance: quantity, full: null, tenths: null }];
    return Response.json(stocktake());
  }
  if (request.url.includes("/stocktakes/")) return Response.json(stocktake());
  if (request.url.includes("/ingredients/2")) return Response.json(ingredient);
  const item = request.url.includes("/stocktakes") ? stocktake() : ingredient;
  return Response.json({ items: [item], next_cursor: null });
}

function openPage() {
  const queryClient = new QueryClient();
  const place = document.body.appendChild(document.createElement("div"));
  const page = createRoot(place);
  void act(() =>
    page.render(
      <QueryClientProvider client={queryClient}>
        <StocktakeView bar="bar" />
      </QueryClientProvider>,
    ),
  );
  const field = () => place.querySelector("input");
  const type = async (value: string) => {
    await waitFor(() => expect(field()).not.toBeNull());
    fireEvent.input(field() as HTMLInputElement, { target: { value } });
  };
  const press = (name: string) => {
    const button = [...place.querySelectorAll("button")].find(({ textContent }) => textContent === name);
    if (button === undefined) throw new Error(`there is no button ${name}`);
    fireEvent.click(button);
  };
  return { place, queryClient, field, type, press, close: () => void act(() => page.unmount()) };
}

beforeEach(() => {
  onHand = "500";
  pack = null;
  lines = [];
  isReachable = true;
  finishedAt = null;
  refusal = "";
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", answer);
});

afterEach(() => {
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
  counted.mockClear();
  localStorage.clear();
  document.body.replaceChildren();
});

it("shows a colleague's new count until the user types their own", async () => {
  const { place, queryClient, field, type, close } = openPage();
  const count = async (amount: string) => {
    onHand = amount;
    await queryClient.invalidateQueries();
    await waitFor(() => expect(place.textContent).toContain(`Expected: ${amount} ml`));
  };
  await waitFor(() => expect(field()?.value).toBe("500"));
  await count("400");
  expect(field()?.value).toBe("400");
  await type("390");
  await count("380");
  expect(field()?.value).toBe("390");
  close();
});

it("offers Finish beside the count, before the list of ingredients", async () => {
  const { place, type, close } = openPage();
  await type("450");
  expect([...place.querySelectorAll("form button")].map(({ textContent }) => textContent)).toContain("Finish");
  close();
});

it("keeps an offline count after the page closes, and sends it once on return", async () => {
  isReachable = false;
  const before = openPage();
  await before.type("450,5");
  before.press("Save");
  await waitFor(() => expect(before.place.textContent).toContain("1 waiting to sync"));
  before.close();

  isReachable = true;
  const after = openPage();
  await waitFor(() => expect(after.place.textContent).toContain("1 of 1 counted"));
  await waitFor(() => expect(counted).toHaveBeenCalledTimes(1));
  const counts = [{ ingredient_id: "2", amount: "450.5", unit: "ml", if_on_hand_base: 500_000 }];
  expect(counted).toHaveBeenCalledWith({ counts, allow_shortfall: true });
  after.close();
});

it("asks for a recount if drinks were sold before an offline count was sent", async () => {
  isReachable = false;
  const before = openPage();
  await before.type("450");
  before.press("Save");
  await waitFor(() => expect(before.place.textContent).toContain("1 waiting to sync"));
  before.close();

  isReachable = true;
  onHand = "440";
  const after = openPage();
  await waitFor(() => expect(after.place.textContent).toContain("Stock has changed since"));
  expect(counted).not.toHaveBeenCalled();
  after.press("Save");
  await waitFor(() => expect(counted).toHaveBeenCalledTimes(1));
  after.close();
});

it("asks for a recount if drinks were sold while a count was queued behind another", async () => {
  const seen = { amount: "450", unit: "ml" };
  writeKeptCounts("bar", "1", { 2: { seen, books: 500_000, countedAt: null, state: "said" } });
  onHand = "440";
  const { place, close } = openPage();
  await waitFor(() => expect(place.textContent).toContain("Stock has changed since"));
  expect(counted).not.toHaveBeenCalled();
  close();
});

it("asks for a recount if drinks were sold between entering a count and saving it", async () => {
  const { place, queryClient, type, press, close } = openPage();
  await type("450");
  onHand = "440";
  await queryClient.invalidateQueries();
  await waitFor(() => expect(place.textContent).toContain("Expected: 440 ml"));
  press("Save");
  await waitFor(() => expect(place.textContent).toContain("Stock has changed since"));
  expect(counted).not.toHaveBeenCalled();
  press("Save");
  await waitFor(() => expect(counted).toHaveBeenCalledTimes(1));
  close();
});

it("warns if a colleague finished the stocktake before an offline count was sent", async () => {
  isReachable = false;
  const { place, queryClient, type, press, close } = openPage();
  await type("450");
  press("Save");
  await waitFor(() => expect(place.textContent).toContain("1 waiting to sync"));
  finishedAt = "now";
  await queryClient.invalidateQueries();
  await waitFor(() => expect(place.textContent).toContain("finished before 1 of your counts synced"));
  close();
});

async function saveRefusedCount(code = "stock_limit_exceeded") {
  refusal = code;
  const page = openPage();
  await page.type("60");
  page.press("Save");
  await waitFor(() => expect(page.place.textContent).toContain("Count not saved: Gin."));
  return page;
}

it("asks for a recount if the server finds that drinks were sold just before the count", async () => {
  const { place, close } = await saveRefusedCount("stock_changed");
  expect(place.textContent).toContain("Stock has changed since");
  close();
});

it("announces a refused count, and names it before finishing even after a reload", async () => {
  const before = await saveRefusedCount();
  before.close();

  const after = openPage();
  await waitFor(() => expect(after.field()?.value).toBe("60"));
  after.press("Finish");
  await waitFor(() => expect(document.querySelector("[role=dialog]")?.textContent).toContain("Count not saved: Gin."));
  after.close();
});

it.each(["1,500", "4006381333931", ""])("does not save a count of “%s” ml as it was typed", async (typed) => {
  const page = openPage();
  await page.type(typed);
  page.press("Save");
  await page.type("1500");
  page.press("Save");
  await waitFor(() => expect(counted.mock.calls[0]).toMatchObject([{ counts: [{ amount: "1500" }] }]));
  page.close();
});

it("saves an amount that was typed before the bottle size was chosen", async () => {
  const page = openPage();
  await page.type("450");
  pack = { unit: "bottle", holds: { amount: "700", unit: "ml", base: 700_000 } };
  await page.queryClient.invalidateQueries();
  await waitFor(() => expect(page.place.textContent).not.toContain("Bottle size"));
  page.press("Save");
  await waitFor(() => expect(counted.mock.calls[0]).toMatchObject([{ counts: [{ amount: "450", unit: "ml" }] }]));
  page.close();
});
