import { plural, t } from "@lingui/core/macro";

/** Joins names, as in "gin, lime, sugar". After `countMax` names, the rest of `total` becomes "and 2 more". */
export function joinNames(names: readonly string[], countMax = names.length, total = names.length): string {
  const shown = names.slice(0, countMax).join(t({ message: ", ", comment: "Between the things of a list" }));
  const left = total - countMax;
  return left > 0 ? plural(left, { one: `${shown} and # more`, other: `${shown} and # more` }) : shown;
}
