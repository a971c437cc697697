import { QueryClient, QueryClientProvider } from "@tanstack/react-query";
import { fireEvent } from "@testing-library/react";
import { act } from "react";
import { createRoot } from "react-dom/client";
import { afterEach, expect, it, vi } from "vitest";
import { mappingWith } from "~/lib/imports/mapping.fixture";
import { DEFAULT_OPTIONS, type MenuImport } from "./api";
import { Preview } from "./preview";
import { IMPORT } from "./preview.fixture";

const onReadAgain = vi.fn();

function show(preview: MenuImport, options = DEFAULT_OPTIONS): HTMLElement {
  const place = document.body.appendChild(document.createElement("div"));
  void act(() => {
    createRoot(place).render(
      <QueryClientProvider client={new QueryClient()}>
        <Preview
          bar="bar"
          preview={preview}
          options={options}
          isReading={false}
          isCommitting={false}
          error={null}
          onReadAgain={onReadAgain}
          onCommit={vi.fn()}
          onDiscard={vi.fn()}
        />
      </QueryClientProvider>,
    );
  });
  return place;
}

function button(place: HTMLElement, name: string): HTMLButtonElement | undefined {
  return [...place.querySelectorAll("button")].find(({ textContent }) => textContent === name);
}

afterEach(() => {
  document.body.replaceChildren();
  onReadAgain.mockClear();
});

it("asks before a collection replaces the host's own recipe", () => {
  const place = show({ ...IMPORT, namesakes: [{ product: "Negroni", replaced: false }] });
  fireEvent.click(place.querySelector("[data-testid=import-namesakes] input")!);
  expect(onReadAgain).toHaveBeenCalledWith({ ...DEFAULT_OPTIONS, replaced: ["Negroni"] });
});

it("asks once whether the soft drinks are alcohol-free", () => {
  const place = show({ ...IMPORT, maybe_alcohol_free: ["Cola", "Tonic"] });
  fireEvent.click(place.querySelector("[data-testid=import-alcohol-free] input")!);
  expect(onReadAgain).toHaveBeenCalledWith({ ...DEFAULT_OPTIONS, isAlcoholFree: true });
});

it("shows the parsed amounts, the warnings and the changes to the menu", () => {
  const text = show(IMPORT).textContent;
  expect(text).toContain("1-2 oz → 2 oz = 60 ml (60,000 µl)");
  expect(text).toContain("used the upper end of 1 to 2");
  expect(text).toContain("“2 shots”: a shot has no fixed size.");
  expect(text).toContain("price: 9.00 → 9.50");
  expect(text).toContain("Not in the file, kept on the menu (1)Martini");
});

it.each([
  [3, "2 rows have errors."],
  [900, "At least 2 rows have errors."],
])("counts rows, not their %i errors", (count, text) => {
  const errors = [...IMPORT.errors, ...IMPORT.errors, { ...IMPORT.errors[0]!, row: 4 }];
  const place = show({ ...IMPORT, errors, summary: { ...IMPORT.summary, errors: count } });
  expect(place.querySelector("[role=alert] strong")?.textContent).toBe(text);
});

it.each([true, false])("waits for an answer before publishing only if it is required (%s)", (required) => {
  const mapping = mappingWith("product", "price");
  mapping.questions.push({
    kind: "unsure",
    field: "price",
    numbers: [2],
    message: "",
    value: "",
    options: [],
    required,
  });
  const place = show({ ...IMPORT, mapping, errors: [], summary: { ...IMPORT.summary, errors: 0 } });
  expect(button(place, "Publish menu")?.disabled).toBe(required);
});

it("asks for the size of a shot, and parses the file again with it", () => {
  const place = show(IMPORT, { ...DEFAULT_OPTIONS, sizes: { part: "3 cl" } });
  const field = place.querySelector<HTMLInputElement>("[data-testid=import-sizes] input");
  expect(field?.placeholder).toBe("45 ml");
  expect(button(place, "Update preview")?.disabled).toBe(true);
  if (field !== null) fireEvent.input(field, { target: { value: "4 cl" } });
  void act(() => button(place, "Update preview")?.click());
  expect(onReadAgain).toHaveBeenCalledWith({ ...DEFAULT_OPTIONS, sizes: { part: "3 cl", shot: "4 cl" } });
});

it("offers to publish a file with errors only after the user skips the invalid drinks", () => {
  const place = show(IMPORT);
  expect(button(place, "Publish menu")).toBeUndefined();
  void act(() => button(place, "Skip drinks with errors")?.click());
  expect(onReadAgain).toHaveBeenCalledWith({ ...DEFAULT_OPTIONS, leavesOutFaulty: true });
  const sound = {
    ...IMPORT,
    summary: { ...IMPORT.summary, errors: 0 },
    errors: [],
    left_out: IMPORT.errors,
    products_left_out: ["Sour"],
  };
  const then = show(sound, { ...DEFAULT_OPTIONS, leavesOutFaulty: true });
  expect(then.textContent).toContain("Skipped because of errors (1)Sour");
  expect(button(then, "Publish menu")).toBeDefined();
});

it("shows possibly misdecoded names, and parses the file again with the chosen encoding", () => {
  const misread: MenuImport = {
    ...IMPORT,
    notes: ["read as windows-1250, such as `Ţerbet`", "not read, as nothing is known of such columns: “Colour”"],
    new_ingredients: ["Ţerbet", "Gin"],
  };
  const place = show(misread);
  expect(place.querySelector("[data-testid=import-names]")?.textContent).toBe("Ţerbet");
  expect(place.textContent).not.toContain("windows-1250");
  expect(place.textContent).toContain("nothing is known of such columns");
  const languages = place.querySelector<HTMLSelectElement>("[data-testid=import-letters] select");
  expect(languages?.selectedOptions[0]?.textContent).toContain("Czech");
  if (languages !== null) fireEvent.change(languages, { target: { value: "windows-1254" } });
  expect(onReadAgain).toHaveBeenCalledWith({ ...DEFAULT_OPTIONS, codePage: "windows-1254" });
});

it("does not ask for the language of a file whose encoding is known", () => {
  expect(
    show({ ...IMPORT, new_ingredients: ["Crème de cassis"] }).querySelector("[data-testid=import-letters]"),
  ).toBeNull();
});

it("does not count an unchanged drink as updated", () => {
  const place = show({ ...IMPORT, changes: [{ product: "Sour", section: "Sours", change: "unchanged", fields: [] }] });
  expect(place.textContent).toContain("Updated0");
});
