import { fireEvent, render } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import { NOTHING_STATED, type Mapping, type Stated } from "~/lib/imports/mapping";
import { mappingWith } from "~/lib/imports/mapping.fixture";
import { TableScreen } from "./table-screen";

function screen(mapping: Mapping, onChange = vi.fn<(stated: Stated) => void>()) {
  return (
    <TableScreen table={{ mapping, stated: NOTHING_STATED, isBusy: false, onChange }} errors={[]}>
      {null}
    </TableScreen>
  );
}

function asking(...numbers: number[]): Mapping {
  const questions: Mapping["questions"] = numbers.map((number) => ({
    kind: "unsure",
    field: "available",
    message: "",
    required: true,
    value: "",
    numbers: [number],
    options: [],
  }));
  return { ...mappingWith(), questions };
}

test("answering a question leaves no copy of two similar questions behind", () => {
  const view = render(screen(asking(1, 2, 3)));
  view.rerender(screen(asking(2, 3)));
  expect(view.getAllByRole("group", { name: /What does/ })).toHaveLength(2);
  view.unmount();
});

test("stepping through a selector with the arrow keys applies only the last choice", () => {
  const onChange = vi.fn<(stated: Stated) => void>();
  const view = render(screen(mappingWith("product", "price", "section"), onChange));
  const select = view.getByLabelText("A");
  for (const value of ["price", "section"]) {
    fireEvent.keyDown(select, { key: "ArrowDown" });
    fireEvent.change(select, { target: { value } });
    fireEvent.keyUp(select, { key: "ArrowDown" });
  }
  fireEvent.blur(select);
  expect(onChange.mock.calls.map(([{ columns }]) => columns)).toEqual([{ 1: "section" }]);
  view.unmount();
});
