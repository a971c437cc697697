import { fireEvent, render } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import { requestOf, type NewBottle } from "./bottle-fields";
import { ListedBottles } from "./listed-bottles";

test("unknown bottles are added as they are, as the host describes them, or to the host's own", () => {
  const onSubmit = vi.fn<(bottles: NewBottle[]) => void>();
  const unknown = {
    row: 1,
    kind: null,
    packs: null,
    size_ml: null,
    tracked: false,
    amount_unknown: false,
    amount: null,
    unit: null,
    adds_to: null,
    adds_to_id: null,
    candidates: [],
    produce: false,
    abv_is_estimate: false,
  };
  const view = render(
    <ListedBottles
      listed={[
        { ...unknown, name: "Zirbel", abv_permille: null },
        { ...unknown, name: "Enzian", abv_permille: 380, candidates: [{ ingredient_id: "g", name: "Grassl" }] },
      ]}
      kinds={[]}
      levels={[]}
      status={{ isPending: false, error: null }}
      isOutdated={false}
      errorAt={() => undefined}
      onSubmit={onSubmit}
    />,
  );
  const submit = () => {
    fireEvent.click(view.getByRole("button", { name: "Add 2 items" }));
    return onSubmit.mock.lastCall?.[0].map(requestOf);
  };
  expect(submit()).toMatchObject([null, 380].map((abv_permille) => ({ kind: null, abv_permille })));
  fireEvent.click(view.getByText("Zirbel"));
  fireEvent.change(view.getByLabelText("Counts as"), { target: { value: "kitchen" } });
  expect(view.queryByLabelText("ABV (%)")).toBeNull();
  expect(submit()?.[0]).toMatchObject({ group: "kitchen", abv_permille: 0 });
  fireEvent.change(view.getByLabelText("Counts as"), { target: { value: "liqueurs" } });
  fireEvent.change(view.getByLabelText("ABV (%)"), { target: { value: "30" } });
  expect(submit()).toMatchObject([
    { group: "liqueurs", abv_permille: 300 },
    { kind: null, abv_permille: 380 },
  ]);
  fireEvent.click(view.getByLabelText("Same as my Grassl"));
  expect(submit()?.[1]).toEqual({ name: "Enzian", ingredient_id: "g", amount: null, unit: null, size_ml: null });
  view.unmount();
});

test("a kind's usual strength is no question, and a bottle keeps its name when it counts as a recipe's", () => {
  const onSubmit = vi.fn<(bottles: NewBottle[]) => void>();
  const row = { adds_to: null, produce: false, abv_permille: null, abv_is_estimate: false, candidates: [] };
  const listed = [
    { ...row, name: "Sovereign Gin", kind: "Gin", usual_abv_permille: 420 },
    { ...row, name: "Alpine Zirbenz", kind: null, candidates: [{ ingredient_id: "z", name: "Zirbenz" }] },
    { ...row, name: "Barr Hill", kind: null, heading_kind: "Gin" },
  ];
  const levels = [{ ingredient_id: "z", name: "Zirbenz", assumed: true, available: { base_unit: "ul" } }];
  const status = { isPending: false, error: null };
  const props = {
    listed,
    levels,
    status,
    kinds: [{ id: "Gin", name: "Gin" }],
    isOutdated: false,
    errorAt: () => undefined,
    onSubmit,
  };
  const view = render(<ListedBottles {...(props as unknown as Parameters<typeof ListedBottles>[0])} />);
  expect(view.getAllByText("Unknown kind")).toHaveLength(2);
  fireEvent.click(view.getByLabelText("Counts as Zirbenz"));
  fireEvent.click(view.getByLabelText("Counts as Gin"));
  fireEvent.click(view.getByRole("button", { name: "Add 3 items" }));
  const [gin, zirbenz, underHeading] = onSubmit.mock.lastCall?.[0] ?? [];
  expect(gin && requestOf(gin)).toMatchObject({ kind: "Gin", abv_permille: 420, abv_is_estimate: true });
  expect(underHeading).toMatchObject({ name: "Barr Hill", choice: "Gin" });
  expect(zirbenz).toMatchObject({ countsAs: "Zirbenz", ingredientId: "" });
  view.unmount();
});
