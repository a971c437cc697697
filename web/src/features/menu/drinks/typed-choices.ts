import type { ChangeRequest, GroupRequest, KeptGroupAnswer, KeptOptionAnswer } from "~/client/types.gen";
import { moneyForField } from "~/lib/money";

/** The form state of a recipe change that an option makes. */

export interface TypedChange {
  kind: ChangeRequest["kind"];
  ingredient: string;
  replacement: string;
  percent: string;
  amount: string;
  /** The saved amount and unit. The server parses a bar's custom unit only if it is sent as a separate field. */
  saved?: { amount: string; unit: string };
}

export interface TypedOption {
  name: string;
  price: string;
  isDefault: boolean;
  changes: TypedChange[];
}

export interface TypedGroup {
  name: string;
  min: string;
  max: string;
  options: TypedOption[];
}

export const NEW_CHANGE: TypedChange = { kind: "scale", ingredient: "", replacement: "", percent: "200", amount: "" };
export const NEW_OPTION: TypedOption = { name: "", price: "", isDefault: false, changes: [] };
export const NEW_GROUP: TypedGroup = { name: "", min: "0", max: "1", options: [NEW_OPTION] };

function typedOption(option: KeptOptionAnswer, currency: string): TypedOption {
  return {
    name: option.name,
    price: option.price_minor === 0 ? "" : moneyForField(option.price_minor, currency),
    isDefault: option.default,
    changes: option.changes.map(({ percent = 200, amount = "", unit = "", ...named }) => ({
      ...NEW_CHANGE,
      ...named,
      percent: String(percent),
      amount: `${amount} ${unit}`.trim(),
      saved: { amount, unit },
    })),
  };
}

export function typedGroups(groups: readonly KeptGroupAnswer[], currency: string): TypedGroup[] {
  return groups.map(({ name, min, max, options }) => ({
    name,
    min: String(min),
    max: String(max),
    options: options.map((option) => typedOption(option, currency)),
  }));
}

function changeRequest({ kind, ingredient, replacement, percent, amount, saved }: TypedChange): ChangeRequest {
  const isAsSaved = saved !== undefined && amount === `${saved.amount} ${saved.unit}`;
  return {
    kind,
    ...(ingredient !== "" && { ingredient }),
    ...(kind === "replace" && replacement !== "" && { replacement }),
    ...(kind === "scale" && { percent: Number(percent) }),
    ...((kind === "add" || kind === "replace") && amount.trim() !== "" && (isAsSaved ? saved : { amount })),
  };
}

export function groupRequest({ name, min, max, options }: TypedGroup): GroupRequest {
  return {
    name,
    min: Number(min),
    max: Number(max),
    options: options.map((option) => ({
      name: option.name,
      price: option.price,
      default: option.isDefault,
      changes: option.changes.map(changeRequest),
    })),
  };
}

/** Returns the ingredients that the options add to the drink. */
export function pouredBy(groups: readonly TypedGroup[]): string[] {
  return groups
    .flatMap(({ options }) => options.flatMap(({ changes }) => changes.map(changeRequest)))
    .flatMap(({ kind, ingredient, replacement }) => (kind === "add" ? ingredient : replacement) ?? []);
}
