import { fireEvent, render, screen } from "@testing-library/react";
import { describe, expect, it, vi } from "vitest";
import { Field } from "~/components/field";
import { parseProblem } from "~/lib/problem";
import { ActionMenu } from "./actions";
import { Form } from "./form";
import { Table } from "./table";

const ROWS = [
  { name: "Rum", left: 3 },
  { name: "Ice", left: null },
  { name: "Gin", left: 20 },
];

function showTable(onAction = vi.fn()) {
  render(
    <Table
      caption="Stock"
      rows={ROWS}
      keyOf={({ name }) => name}
      targetOf={({ name }) => ({ onAction: () => onAction(name) })}
      columns={[
        { label: "Name", value: ({ name }) => name },
        { label: "Left", value: ({ left }) => left, isNumeric: true },
        { label: "Order", show: ({ name }) => <button type="button">Order {name}</button>, isControl: true },
      ]}
    />,
  );
}

function sortBy(name: string) {
  fireEvent.click(screen.getByRole("button", { name }));
  return screen.getAllByRole("rowheader").map(({ textContent }) => textContent);
}

describe("a table", () => {
  it("sorts numbers with the largest first, and keeps unknown values last in both directions", () => {
    showTable();
    expect(sortBy("Left")).toEqual(["Gin", "Rum", "Ice"]);
    expect(sortBy("Left")).toEqual(["Rum", "Gin", "Ice"]);
    expect(sortBy("Name")).toEqual(["Gin", "Ice", "Rum"]);
  });

  it("triggers a row's action once for a click anywhere in the row, except on another control", () => {
    const onAction = vi.fn();
    showTable(onAction);
    for (const text of ["20", "Rum", "Order Ice"]) fireEvent.click(screen.getByText(text));
    expect(onAction.mock.calls).toEqual([["Gin"], ["Rum"]]);
  });
});

describe("an action menu", () => {
  it("runs an action that needs confirmation only after the user confirms", async () => {
    const onAction = vi.fn();
    const confirm = { question: "Remove Gin?", answer: "Yes", text: "It will be gone." };
    render(<ActionMenu name="Gin" actions={[false, { label: "Remove", confirm, onAction }]} />);
    fireEvent.click(screen.getByRole("button", { name: "Actions for Gin" }));
    fireEvent.click(await screen.findByRole("menuitem", { name: "Remove" }));
    const yes = await screen.findByRole("button", { name: "Yes" });
    expect(onAction).not.toHaveBeenCalled();
    fireEvent.click(yes);
    expect(onAction).toHaveBeenCalledOnce();
  });
});

describe("a form", () => {
  it.each([
    ["/name", false],
    ["/other", true],
  ])("shows an error at %s exactly once", (pointer, hasNotice) => {
    const error = parseProblem(422, { detail: "Invalid.", errors: [{ pointer, message: "Too long." }] });
    render(
      <Form submit="Save" status={{ isPending: false, error }} onSubmit={vi.fn()}>
        <Field label="Name" error={error.messageAt("/name")} />
      </Form>,
    );
    expect(screen.queryByRole("alert") !== null).toBe(hasNotice);
    expect(document.activeElement === screen.getByLabelText("Name")).toBe(!hasNotice);
  });
});
