import { render } from "@testing-library/react";
import { expect, it } from "vitest";
import { EntryCount } from "./entry-count";

it("leads with the count, and lists what is left out once", () => {
  const note = "left out as a duplicate: Pils (row 4)";
  const leftOut = [{ rows: [4], text: "Pils", reason: "duplicate" as const }];
  const entries = { items: 9, items_left_out: 1, headings: [], left_out: leftOut, notes: [note] };
  const { container } = render(<EntryCount entries={entries} notes={[note, "another note"]} of="drinks" />);
  expect(container.textContent).toBe("9 of 10 drinks; 1 left outNot importedPils Duplicate · Row 4another note");
});
