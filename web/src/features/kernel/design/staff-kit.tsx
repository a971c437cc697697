import { useState } from "react";
import { Button } from "~/components/button";
import { Field } from "~/components/field";
import type { Actions } from "~/components/staff/actions";
import { FilterBar, Search, Segments } from "~/components/staff/filter-bar";
import { FieldRow, Form } from "~/components/staff/form";
import { List, ListRow } from "~/components/staff/list";
import { Disclosure, Figures, Section } from "~/components/staff/section";
import { PageHeader } from "~/components/staff/staff-page";
import { Table } from "~/components/staff/table";
import { Pill } from "~/components/states";
import { showToast } from "~/components/toasts";
import { matchesSearch } from "~/lib/fold";

const BOTTLES = [
  { name: "Campari", kind: "Bitter", ml: 90 },
  { name: "Gin", kind: "Spirit", ml: 1400 },
  { name: "White rum", kind: "Spirit", ml: 700 },
];

const onAction = () => showToast("Done.");
const MENU: Actions = [
  { label: "Go to another page", link: { to: "/" } },
  { label: "Do something", onAction },
  { label: "Unavailable", isDisabled: true, onAction },
  {
    label: "Remove",
    isDanger: true,
    confirm: { question: "Remove this?", answer: "Remove", text: "Explain what will be deleted." },
    onAction,
  },
];

/** The components in `components/staff`, put together as on a staff page. */
export function StaffKit() {
  const [search, setSearch] = useState("");
  const [filter, setFilter] = useState<"all" | "low">("all");
  const rows = BOTTLES.filter(({ name, ml }) => matchesSearch(name, search) && (filter === "all" || ml < 100));
  return (
    <div className="stack">
      <PageHeader title="Staff page" primary={<Button look="primary">Primary action</Button>} menu={MENU} />
      <FilterBar>
        <Search label="Find a bottle" value={search} onChange={setSearch} />
        <Segments
          label="Show"
          value={filter}
          onChange={setFilter}
          options={[
            ["all", "All", 3],
            ["low", "Low", 1],
          ]}
        />
      </FilterBar>
      <Table
        caption="Bottles"
        rows={rows}
        keyOf={({ name }) => name}
        targetOf={() => ({ onAction })}
        columns={[
          { label: "Table", value: ({ name }) => name },
          { label: "Optional column", value: ({ kind }) => kind, isOptional: true },
          { label: "Millilitres", value: ({ ml }) => ml, isNumeric: true },
        ]}
      />
      <Section title="Section with a list" hint="A list can also stand on its own.">
        <List>
          <ListRow title="Row with a target" detail="Tap anywhere" end="€12.50" target={{ onAction }} />
          <ListRow title="Current row" aria-current target={{ onAction }} />
          <ListRow title="Row with a menu" badge={<Pill tone="warn">Low</Pill>} menu={MENU} />
        </List>
      </Section>
      <Section title="Section with a form">
        <Figures
          figures={[
            ["Net sales", "€1,240.00"],
            ["Orders", 86],
          ]}
        />
        <Form submit="Save" onSubmit={onAction}>
          <FieldRow>
            <Field label="Name" />
            <Field label="Price" />
          </FieldRow>
          <Disclosure title="Rarely needed">
            <Field label="Note" />
          </Disclosure>
        </Form>
      </Section>
    </div>
  );
}
