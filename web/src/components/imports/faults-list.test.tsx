import { fireEvent, render } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import { FaultsList } from "./faults-list";
import { RowEditor } from "./row-editor";
import { NOTHING_STATED, type Mapping, type Stated } from "~/lib/imports/mapping";
import { mappingWith } from "~/lib/imports/mapping.fixture";

const MAPPING: Mapping = {
  ...mappingWith("unit"),
  rows: [2, 3, 4].map((row) => ({ row, cells: ["btls."] })),
};

test.each([
  [[2, 3, 4], "#1:btls.=bottle"],
  [[2, 3], "#1@2=bottle"],
])("a value refused in rows %j is one error, whose correction spares valid rows", async (rows, correction) => {
  const onChange = vi.fn<(stated: Stated) => void>();
  const faults = rows.map((row) => ({
    row,
    column: "unit",
    column_number: 1,
    item: `Gin ${row}`,
    cell: "btls.",
    message: `Gin ${row}: unit is unknown`,
  }));
  const table = { mapping: MAPPING, stated: NOTHING_STATED, isBusy: false, onChange };
  const view = render(
    <RowEditor table={table}>
      <FaultsList caption="" testId="" faults={faults} />
    </RowEditor>,
  );
  expect(view.getByRole("listitem").textContent).toMatch(/^Gin 2, Gin 3.*Row 2, 3.* · A: “btls.”unit is unknown/);
  fireEvent.click(view.getByRole("button", { name: "Edit row" }));
  await vi.dynamicImportSettled();
  fireEvent.change(await view.findByLabelText("A"), { target: { value: "bottle" } });
  fireEvent.click(view.getByRole("button", { name: "Update preview" }));
  expect(onChange).toHaveBeenCalledWith({ ...NOTHING_STATED, corrections: [correction], previous: NOTHING_STATED });
  view.unmount();
});
