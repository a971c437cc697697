import { expect, it } from "vitest";
import { listActivities } from "./audit-lines";

let count = 0;

function event(action: string, target: string, changes: string[][] = [], more: object = {}) {
  count += 1;
  return {
    id: `event-${count}`,
    at: "2026-01-01T20:00:00Z",
    actor_id: "ada",
    actor_name: "Ada",
    action,
    target_kind: "",
    target_id: target,
    target_name: target,
    changes: changes.map(([field = "", before = "", after = ""]) => ({ field, before, after })),
    ...more,
  };
}

const added = (name: string) => event("create_ingredient", name, [], { id: name });
const lines = (...events: ReturnType<typeof event>[]) =>
  listActivities(events, "EUR").map(({ sentence, details }) => [sentence].concat(details));

it.each([
  [event("save_product", "Gimlet", [], { id: "Gimlet" }), ["Ada added a drink: Gimlet"]],
  [
    event("save_product", "Gimlet", [["price_minor", "900", "950"], ["recipe"], ["recipe_version", "1", "2"]]),
    ["Ada changed a drink: Gimlet", "Price: €9.00 → €9.50", "Recipe changed"],
  ],
  [
    event("update_product", "Gimlet", [["is_eighty_sixed", "false", "true"]]),
    ["Ada marked a drink as sold out: Gimlet"],
  ],
  [event("declare_contents", "Gin"), ["Ada edited an ingredient’s ABV or allergens: Gin"]],
  [event("translate_menu", "", [["items"]]), ["Ada edited the menu’s translations"]],
  [event("commit_recipes", "", [["state", "previewed", "committed"]]), ["Ada imported drinks"]],
  [event("transition_order", "#4", [["status", "placed", "rejected"], ["history"]]), ["Ada rejected order #4"]],
  [
    event("change_staff", "Kim", [["role", "bartender", "owner"]]),
    ["Ada changed a role: Kim", "Role: Bartender → Owner"],
  ],
  [
    event("correct_tab", "#2", [
      ["lines", "", "1 × Negroni"],
      ["kind", "", "treat"],
      ["amount", "", "9.00 EUR"],
    ]),
    ["Ada gave a comp on tab #2", "Items: 1 × Negroni", "Amount: 9.00 EUR"],
  ],
  [event("do_something_new", "", [["some_field", "a", "b"]]), ["Ada made a change"]],
])("describes audit event %# in plain words", (one, line) => {
  expect(lines(one)).toEqual([line]);
});

it("groups the events of saving a shelf into one line, and keeps other actions separate", () => {
  expect(
    lines(
      event("commit_recipes", "", [["drinks_added", "", "18"]]),
      event("translate_menu", "", [["items"]]),
      event("declare_contents", "Rum"),
      added("Rum"),
      event("declare_contents", "Gin"),
      added("Gin"),
      { ...added("Lime"), actor_id: "kim", actor_name: "Kim" },
      { ...added("Mint"), at: "2026-01-01T19:00:01Z" },
      { ...added("Soda"), at: "2026-01-01T19:00:00Z" },
    ),
  ).toEqual([
    ["Ada added 18 drinks", "Also added 2 ingredients, edited the menu’s translations"],
    ["Kim added an ingredient: Lime"],
    ["Ada added 2 ingredients", "Soda, Mint"],
  ]);
});
