import { t } from "@lingui/core/macro";
import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { declareContents, getShelf, listStockLevels, readBottleList } from "~/client/sdk.gen";
import type { DeclarationRequest, ShelfItemRequest, UncheckedAnswer } from "~/client/types.gen";
import { Button } from "~/components/button";
import { Dialog } from "~/components/dialog";
import { Field, Select } from "~/components/field";
import { FieldGroup, FieldRow, Form } from "~/components/staff/form";
import { LabelQuestion } from "~/components/staff/label-question";
import { Hint, Loaded } from "~/components/staff/section";
import { unwrap } from "~/lib/api";
import { formatQuantity } from "~/lib/quantity";
import { refreshMenuAndStock, useAddToShelf } from "~/lib/shelf-additions";
import { describePacks, type Level, type Pack } from "~/lib/stock-levels";

const UNTRACKED = "untracked";
const PARTS = [0.25, 0.5, 0.75, 1, 2, 3, 4, 6, 12, 24];
const PIECES = [1, 2, 3, 4, 6, 8, 12, 24, 50, 100];

/** A new ingredient, with the host's answers so far. */
interface Entry {
  level: Level;
  label: UncheckedAnswer | undefined;
  amount: string;
  /** Null if it does not come in bottles. */
  sizeMl: string | null;
  abv: string;
  allergens: readonly string[] | null;
}

/** Returns the ABV that the shelf would give each of these names, where it is certain of the kind. */
async function loadTypicalAbvs(bar: string, names: readonly string[]): Promise<Map<string, number | null>> {
  const headers = { "Content-Type": "application/octet-stream" };
  const call = readBottleList({ path: { bar }, body: names.join("\n") as never, bodySerializer: null, headers });
  // Without a suggestion, the field stays empty for the host to fill in.
  const list = await unwrap(call).catch(() => null);
  return new Map(list?.bottles.map(({ name, abv_permille: permille }) => [name, permille]));
}

async function loadEntries(bar: string, ids: readonly string[]): Promise<Entry[]> {
  const latest = { path: { bar }, query: { consistency: "linearizable" } } as const;
  const [levels, shelf] = await Promise.all([unwrap(listStockLevels(latest)), unwrap(getShelf(latest))]);
  const added = levels.items.filter((level) => ids.includes(level.ingredient_id));
  const names = added.map(({ name }) => name);
  const typicalAbvs = await loadTypicalAbvs(bar, names);
  return added.map((level) => {
    const pack = level.suggested_pack;
    const label = shelf.unchecked.find((item) => item.ingredient_id === level.ingredient_id);
    const isFresh = label?.has_label === false;
    const permille = label?.abv_permille ?? (isFresh ? 0 : typicalAbvs.get(level.name)) ?? null;
    return {
      level,
      label,
      amount: "",
      sizeMl: pack?.unit === "bottle" ? String(pack.size_base / 1000) : null,
      abv: permille === null ? "" : String(permille / 10),
      allergens: isFresh ? label.typical_allergens : null,
    };
  });
}

function optionsOf(pack: Pack | null | undefined): (readonly [string, string])[] {
  const isDivisible = pack?.count === 1 && ["bottle", "kg", "whole"].includes(pack.unit);
  return [
    ["", t`Choose…`],
    ...(pack
      ? (isDivisible ? PARTS : PIECES).map((packs) => [String(packs), describePacks(packs, pack)] as const)
      : []),
    ["0", t`None yet: the drink is sold out`],
    [UNTRACKED, t`Not tracked`],
  ];
}

function itemOf({ level, amount, sizeMl }: Entry): ShelfItemRequest {
  return { ingredient_id: level.ingredient_id, amount, size_ml: sizeMl === null ? null : Number(sizeMl) };
}

async function saveLabel({ label, abv, allergens }: Entry): Promise<void> {
  if (label === undefined || (abv === "" && allergens === null)) return;
  const permille = Math.round(Number(abv) * 10) || Number(Number(abv) > 0); // A trace of alcohol is not 0.
  const body = { abv_permille: abv === "" ? null : permille, allergens } as DeclarationRequest;
  await unwrap(declareContents({ path: { ingredient_id: label.ingredient_id }, body }));
}

interface NewStockDialogProps {
  bar: string;
  ingredientIds: readonly string[];
  onClose(): void;
}

/** Asks everything about a drink's new ingredients at once: the amount and, except for fresh produce, the label. */
export function NewStockDialog({ bar, ingredientIds, onClose }: NewStockDialogProps) {
  const query = useQuery({
    queryKey: ["new-stock", bar, ingredientIds],
    queryFn: () => loadEntries(bar, ingredientIds),
  });
  return (
    <Dialog title={t`How much do you have?`} onClose={onClose}>
      <Loaded query={query} label={t`Loading menu and stock`}>
        {(loaded) => <NewStockForm {...{ bar, loaded, onClose }} />}
      </Loaded>
    </Dialog>
  );
}

function NewStockForm({ bar, loaded, onClose }: { bar: string; loaded: Entry[]; onClose(): void }) {
  const queryClient = useQueryClient();
  const [entries, setEntries] = useState(loaded);
  const add = useAddToShelf(bar);
  const save = useMutation({
    mutationFn: async () => {
      await Promise.all(entries.map(saveLabel));
      const items = entries.filter(({ amount }) => amount !== UNTRACKED).map(itemOf);
      await (items.length > 0 ? add.mutateAsync({ items, mode: "counted" }) : refreshMenuAndStock(queryClient));
    },
    onSuccess: onClose,
  });
  return (
    <Form
      isPinned
      submit={t`Save`}
      status={save}
      isDisabled={entries.some(({ amount }) => amount === "")}
      actions={<Button look="quiet" onClick={onClose}>{t`Not now`}</Button>}
      onSubmit={() => save.mutate()}
    >
      <Hint>{t`These ingredients are new. Track them to get a warning before they run out.`}</Hint>
      {entries.map((entry, place) => (
        <EntryFields
          key={entry.level.ingredient_id}
          entry={entry}
          onChange={(edits) => setEntries(entries.with(place, { ...entry, ...edits }))}
        />
      ))}
    </Form>
  );
}

function EntryFields({ entry, onChange }: { entry: Entry; onChange(edits: Partial<Entry>): void }) {
  const { name, suggested_pack: pack, available } = entry.level;
  const hasLabel = entry.label?.has_label === true;
  const one = formatQuantity({ amount: "1", unit: "whole" });
  const size = formatQuantity({ amount: String((pack?.size_base ?? 0) / 1000), unit: available.unit });
  return (
    <FieldGroup legend={name}>
      <FieldRow>
        <Select
          label={t`Amount`}
          value={entry.amount}
          options={optionsOf(pack)}
          onChange={(amount) => onChange({ amount })}
        />
        {entry.sizeMl !== null && entry.amount !== UNTRACKED && (
          <Field
            label={t`Bottle size (ml)`}
            type="number"
            required
            min={1}
            max={100_000}
            step="any"
            value={entry.sizeMl}
            onChange={(event) => onChange({ sizeMl: event.currentTarget.value })}
          />
        )}
        {hasLabel && (
          <Field
            label={t`ABV (%)`}
            hint={t`Enter 0 if it contains no alcohol`}
            type="number"
            min={0}
            max={100}
            step="any"
            value={entry.abv}
            onChange={(event) => onChange({ abv: event.currentTarget.value })}
          />
        )}
      </FieldRow>
      {pack?.unit === "whole" && <Hint>{t`Assumed: ${one} = ${size}`}</Hint>}
      {hasLabel && (
        <LabelQuestion
          name={name}
          value={entry.allergens}
          typical={entry.label?.typical_allergens}
          onChange={(allergens) => onChange({ allergens })}
        />
      )}
    </FieldGroup>
  );
}
