import { expect, it } from "vitest";
import { describeAction, describeChanges } from "./audit-words";

it.each([
  ["update_product", "changed a drink"],
  ["withdraw_invitation", "revoked an invitation"],
  ["do_something_new", "do something new"],
])("tells %s as what happened", (action, told) => {
  expect(describeAction(action)).toBe(told);
});

it("leaves out the amounts that only machines count in, and what the action says", () => {
  const changes = [
    { field: "threshold_base", before: "", after: "150000" },
    { field: "threshold_amount", before: "", after: "150" },
    { field: "is_eighty_sixed", before: "false", after: "true" },
    { field: "recipe", before: "", after: "" },
    { field: "invitations", before: "", after: "" },
  ];
  expect(describeChanges(changes)).toEqual(["threshold: nothing → 150", "sold out: no → yes", "recipe changed"]);
});
