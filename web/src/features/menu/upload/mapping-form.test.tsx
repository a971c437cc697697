import { render } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import { NOTHING_STATED, type Mapping } from "./mapping";
import { MappingForm } from "./mapping-form";

function form(...numbers: number[]) {
  const questions: Mapping["questions"] = numbers.map((number) => ({
    kind: number === 1 ? "stock" : "unsure",
    field: "available",
    numbers: [number],
    message: "",
    required: true,
    options: [],
  }));
  return (
    <MappingForm
      mapping={{ columns: [], fields: [], questions }}
      stated={NOTHING_STATED}
      isBusy={false}
      onChange={vi.fn<() => void>()}
    />
  );
}

test("answering a question leaves no copy of two similar questions behind", () => {
  const view = render(form(1, 2, 3));
  view.rerender(form(2, 3));
  expect(view.getAllByRole("group")).toHaveLength(2);
});
