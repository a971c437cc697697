import { fireEvent, waitFor } from "@testing-library/react";
import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { act } from "react";
import { createRoot, type Root } from "react-dom/client";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { client } from "~/client/client.gen";
import { ClassicsView } from "./classics-view";

interface Menu {
  sections: { products: { name: string; price_minor: number }[] }[];
}

/** A bar that answers, and remembers what it was told. */
const bar = { language: null as string | null, products: [] as string[], sent: [] as string[], bodies: new Map() };
const place = document.createElement("div");
let page: Root;

beforeEach(() => {
  Object.assign(bar, { language: null, products: [], sent: [], bodies: new Map<string, unknown>() });
  document.body.append(place);
  client.setConfig({ baseUrl: "http://bar.test" });
  vi.stubGlobal("fetch", async (request: Request) => {
    const path = new URL(request.url).pathname.replace("/api/v1/bars/bar", "");
    const call = `${request.method} ${path}`;
    if (request.method !== "GET") {
      const body = (await request.text()) || "null";
      if (path !== "/recipe-readings") bar.sent.push(call);
      bar.bodies.set(call, JSON.parse(body));
    }
    if (path === "") return Response.json({ currency: "EUR", look: { language: bar.language } });
    if (path === "/recipe-readings") {
      const { price } = bar.bodies.get(call) as { price: string };
      return Response.json({ price_minor: price === "9,50" ? 950 : 1200, errors: [] });
    }
    if (path === "/menu-imports") return Response.json({ id: "1", errors: [] }, { status: 201 });
    if (path === "/products") return Response.json({ items: bar.products.map((name) => ({ name })) });
    return Response.json({ items: [], next_cursor: null });
  });
});

afterEach(() => {
  page.unmount();
  client.setConfig({ baseUrl: "" });
  vi.unstubAllGlobals();
  document.body.replaceChildren();
});

async function open(onDone: () => void): Promise<void> {
  page = createRoot(place);
  void act(() =>
    page.render(
      <QueryClientProvider client={new QueryClient()}>
        <ClassicsView bar="bar" onDone={onDone} />
      </QueryClientProvider>,
    ),
  );
  await waitFor(() => expect(place.querySelectorAll("input[type=checkbox]")).toHaveLength(20));
}

function tick(name: string): void {
  void act(() => place.querySelector<HTMLInputElement>(`#classic-${name}`)?.click());
}

function type(selector: string, text: string): void {
  const input = place.querySelector<HTMLInputElement>(selector);
  if (input !== null) fireEvent.input(input, { target: { value: text } });
}

function drinksSent(): (string | number)[][] {
  const { sections } = bar.bodies.get("POST /menu-imports") as Menu;
  return sections.flatMap(({ products }) => products).map((one) => [one.name, one.price_minor]);
}

it("puts what was ticked on the menu, at one price or at their own", async () => {
  const onDone = vi.fn();
  await open(onDone);
  tick("Negroni");
  tick("Daiquiri");
  type("input[required]", "9,50");
  type("[aria-label^='Custom price for Daiquiri']", "12");
  void act(() => place.querySelector("form")?.requestSubmit());
  await waitFor(() => expect(onDone).toHaveBeenCalled());
  expect(drinksSent()).toEqual([
    ["Negroni", 950],
    ["Daiquiri", 1200],
  ]);
  expect(bar.bodies.get("PATCH ")).toEqual({ language: "en" });
  expect(bar.sent).toEqual(["PATCH ", "PUT /translations", "POST /menu-imports", "POST /menu-imports/1/commit"]);
});

it("speaks the language of the bar's menu, whatever that of the page", async () => {
  Object.assign(bar, { language: "zh-CN", products: ["Mojito"] });
  const onDone = vi.fn();
  await open(onDone);
  expect(place.querySelector("[for=classic-Negroni]")?.textContent).toContain("内格罗尼金酒");
  expect(place.querySelector<HTMLInputElement>("#classic-Mojito")?.disabled).toBe(true);
  tick("Negroni");
  type("input[required]", "9,50");
  void act(() => place.querySelector("form")?.requestSubmit());
  await waitFor(() => expect(onDone).toHaveBeenCalled());
  expect(drinksSent()).toEqual([["内格罗尼", 950]]);
  expect(bar.sent).not.toContain("PATCH ");
  expect(JSON.stringify(bar.bodies.get("PUT /translations"))).toContain('{"locale":"en","name":"Red vermouth"}');
});
