import { t } from "@lingui/core/macro";
import type { Kept } from "./editor-api";
import { BLANK, withBlankLine, type TypedDrink } from "./typed";

export function newDrink({ products, alcoholFreeSections }: Kept): TypedDrink {
  const last = products.findLast(
    ({ status, section }) => status === "active" && !alcoholFreeSections.includes(section),
  );
  return {
    ...BLANK,
    section: last?.section ?? t`Cocktails`,
    lines: withBlankLine([]),
  };
}
