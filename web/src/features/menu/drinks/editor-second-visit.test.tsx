import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { cleanup, fireEvent, render, screen, waitFor } from "@testing-library/react";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import { DrinkEditor } from "./editor-view";

const MULE = {
  id: "mule",
  name: "Mule",
  section: "Long",
  description: "",
  price_minor: 900,
  currency: "EUR",
  image: null,
  tags: [],
  recipe: [],
};

let stored = MULE;
let queryClient: QueryClient;
/** Reads wait for this promise. */
let readsAllowed: Promise<void>;
const onSaved = vi.fn();

async function answer({ url, method }: Request): Promise<Response> {
  if (url.includes("/recipe-readings"))
    return Response.json({ currency: "EUR", cost_minor: null, errors: [], lines: [] });
  if (method !== "GET") return Response.json(stored);
  await readsAllowed;
  return Response.json({ items: url.includes("/products") ? [stored] : [], kinds: [], next_cursor: null });
}

/** Leaves any open editor, opens it with the same cache, and returns its name field. */
function visit(productId?: string) {
  cleanup();
  render(
    <QueryClientProvider client={queryClient}>
      <DrinkEditor bar="bar" productId={productId} onSaved={onSaved} />
    </QueryClientProvider>,
  );
  return screen.findByLabelText<HTMLInputElement>("Name");
}

beforeEach(() => {
  stored = MULE;
  queryClient = new QueryClient({ defaultOptions: { queries: { staleTime: Infinity } } });
  readsAllowed = Promise.resolve();
  localStorage.clear();
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", answer);
});

afterEach(() => {
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
});

it("drops the draft as soon as the drink is saved, and keeps the form through the refetch", async () => {
  await visit();
  const name = await visit();
  fireEvent.input(name, { target: { value: "Sour" } });
  let allowReads: (() => void) | undefined;
  readsAllowed = new Promise((resolve) => void (allowReads = resolve));
  fireEvent.submit(name);
  await waitFor(() => expect(localStorage.getItem("bitebyte.drink.bar.new")).toBeNull());
  allowReads?.();
  await waitFor(() => expect(onSaved).toHaveBeenCalledOnce());
  expect(name.isConnected).toBe(true);
});

it("opens on the current drink, not on the cached one", async () => {
  await visit(MULE.id);
  stored = { ...MULE, name: "Moscow Mule" };
  expect((await visit(MULE.id)).value).toBe("Moscow Mule");
});
