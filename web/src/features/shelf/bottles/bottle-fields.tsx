import { t } from "@lingui/core/macro";
import type { ShelfItemRequest } from "~/client/types.gen";
import { Field, Select } from "~/components/field";
import { FieldRow } from "~/components/staff/form";
import { sortByName } from "~/lib/formats";
import { AbvField } from "~/features/inventory/stock/abv-field";
import type { Kind } from "~/features/inventory/stock/kinds/groups";

export const LEFT_OUT = "-";

/** A bottle to add. `choice` is the id of its kind, a group if it matches no kind, or empty if it is unknown. */
export interface NewBottle {
  name: string;
  choice: string;
  abv: string;
  /** Whether `abv` is only the kind's usual one. */
  isAbvEstimate?: boolean | undefined;
  packs: string;
  sizeMl: number | null;
  unit?: ShelfItemRequest["unit"];
  allergens?: readonly string[] | null;
  /** Whether only the amount is needed, because the bar has it already or it is fresh produce. */
  isKnown?: boolean;
  /** The bar's ingredient that the host has said this is. */
  ingredientId?: string;
  /** A name that recipes lack, which the bottle counts as once it is added. */
  countsAs?: string;
}

function otherKinds(): [Kind["group"], string][] {
  return [
    ["spirits", t`Another spirit`],
    ["liqueurs", t`Another liqueur`],
    ["wine", t`Another wine`],
    ["mixers", t`Another mixer or juice`],
    ["syrups", t`Another syrup`],
    ["kitchen", t`Another food`],
  ];
}

export function listChoices(kinds: readonly Kind[]): (readonly [string, string])[] {
  return [...otherKinds(), ...sortByName(kinds).map(({ id, name }) => [id, name] as const)];
}

/** Whether the choice is a food, such as eggs or olives, whose ABV nobody is asked for. */
export function isFood(choice: string, kinds: readonly Kind[]): boolean {
  return ["kitchen", "garnishes"].includes(kinds.find(({ id }) => id === choice)?.group ?? choice);
}

/** Reads a typed ABV in percent. A trace of alcohol is not 0. */
export function permilleOf(abv: string): number {
  return Math.round(Number(abv) * 10) || Number(Number(abv) > 0);
}

export function requestOf(bottle: NewBottle): ShelfItemRequest {
  const { name, choice, abv, isAbvEstimate, packs, sizeMl, unit, allergens, ingredientId } = bottle;
  const group = otherKinds().find(([other]) => other === choice)?.[0];
  const amount = packs.trim() || null;
  const description = {
    ...(group === undefined ? { kind: choice || null } : { group }),
    abv_permille: abv === "" ? null : permilleOf(abv),
    abv_is_estimate: isAbvEstimate === true,
    allergens: (allergens ?? null) as NonNullable<ShelfItemRequest["allergens"]> | null,
  };
  return {
    name,
    ...(ingredientId ? { ingredient_id: ingredientId } : description),
    amount,
    unit: unit === "unknown" && amount !== null ? null : (unit ?? null),
    size_ml: unit === "ml" ? null : sizeMl,
  };
}

/** Returns the edits for another kind. A food has no ABV, and the usual ABV of one kind does not hold for the next. */
export function withChoice(bottle: NewBottle, choice: string, kinds: readonly Kind[]): Partial<NewBottle> {
  const isPlainFood = isFood(bottle.choice, kinds) && Number(bottle.abv) === 0;
  const isStale =
    bottle.isAbvEstimate === true && ![bottle.choice, choice].includes(LEFT_OUT) && choice !== bottle.choice;
  const reset = isStale ? { abv: "", isAbvEstimate: false } : {};
  if (isFood(choice, kinds)) return { choice, ...reset, abv: (!isStale && bottle.abv) || "0" };
  return isPlainFood ? { choice, abv: "" } : { choice, ...reset };
}

interface BottleFieldsProps {
  bottle: NewBottle;
  kinds: readonly Kind[];
  choices: readonly (readonly [string, string])[];
  errorAt(field: string): string | undefined;
  onChange(edits: Partial<NewBottle>): void;
}

export function BottleFields({ bottle, kinds, choices, errorAt, onChange }: BottleFieldsProps) {
  const pack = kinds.find(({ id }) => id === bottle.choice)?.pack;
  const isWanted = bottle.choice !== LEFT_OUT;
  const isPlainFood = isFood(bottle.choice, kinds) && Number(bottle.abv) === 0;
  const choose = (choice: string) => onChange(withChoice(bottle, choice, kinds));
  return (
    <FieldRow>
      {choices.length > 0 && !bottle.ingredientId && (
        <Select label={t`Counts as`} value={bottle.choice} options={choices} onChange={choose} />
      )}
      {isWanted && !bottle.isKnown && !bottle.ingredientId && !isPlainFood && (
        <AbvField
          value={bottle.isAbvEstimate ? "" : bottle.abv}
          estimatePermille={bottle.isAbvEstimate && permilleOf(bottle.abv)}
          error={errorAt("abv_permille")}
          onChange={(event) =>
            onChange({ abv: event.currentTarget.value, ...(bottle.isAbvEstimate && { isAbvEstimate: false }) })
          }
        />
      )}
      {isWanted && (pack !== null || bottle.sizeMl !== null) && (
        <Field
          label={bottle.unit === "ml" || bottle.unit === "g" ? `${t`Amount`} (${bottle.unit})` : t`How many`}
          inputMode="decimal"
          placeholder={bottle.unit === "unknown" ? "" : String(pack?.count ?? 1)}
          value={bottle.packs}
          error={errorAt("amount")}
          onChange={(event) => onChange({ packs: event.currentTarget.value })}
        />
      )}
    </FieldRow>
  );
}
