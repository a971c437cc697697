import { fireEvent, render } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import type { Level } from "~/lib/stock-levels";
import type { Kind } from "~/features/inventory/stock/kinds/groups";
import ShelfKinds from "./shelf-kinds";
import type { Additions } from "./use-additions";

vi.mock("./shelf-scan", () => ({
  ShelfScan: ({ onNew }: { onNew(code: string): void }) => <button onClick={() => onNew("4006")}>Scan</button>,
}));
vi.mock("./api", () => ({
  useFoundKinds: () => ({ found: ["Vodka"], ownName: () => "Absolut", addsTo: "Absolut vodka" }),
}));

const KINDS = [{ id: "Vodka", name: "Vodka", group: "spirits" }] as Kind[];
const LEVELS = [
  { ingredient_id: "a", name: "Absolut vodka", library_kind: "Vodka", state: "ok", pack: null, available: { base: 0 } },
] as Level[];

test("a search offers the host's own bottle in place of its kind, and only the next tap gets a new barcode", () => {
  const add = vi.fn<Additions["add"]>();
  const additions = { add, pending: [] } as unknown as Additions;
  const view = render(
    <ShelfKinds bar="owl" kinds={KINDS} levels={LEVELS} additions={additions} onChoose={() => undefined} />,
  );
  fireEvent.click(view.getByText("Scan"));
  fireEvent.change(view.getByLabelText("Find a bottle or brand"), { target: { value: "Absolut" } });
  expect([...view.container.querySelectorAll("h2")].map((title) => title.textContent)).toEqual(["Shelf"]);
  expect(view.queryByLabelText("Add to shelf: Vodka")).toBeNull();
  fireEvent.click(view.getByText("Absolut vodka"));
  fireEvent.click(view.getByText("Absolut vodka"));
  expect(add.mock.calls).toEqual(["4006", undefined].map((barcode) => [{ ingredient_id: "a" }, barcode]));
  view.unmount();
});
