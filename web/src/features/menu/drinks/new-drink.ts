import { t } from "@lingui/core/macro";
import type { Kept } from "./editor-api";
import { groupBySection } from "./order";
import { BLANK, withBlankLine, type TypedDrink } from "./typed";

export function newDrink(kept: Kept, isHome: boolean): TypedDrink {
  return { ...BLANK, section: defaultSection(kept, isHome), lines: withBlankLine([]) };
}

/** At home, the classics' sections name styles that a new drink may not have. At a venue, the section decides the tax, so
 * an existing one is safer. */
function defaultSection({ products, alcoholFreeSections }: Kept, isHome: boolean): string {
  const sections = groupBySection(
    products.filter(({ status, section }) => status === "active" && !alcoholFreeSections.includes(section)),
  );
  const largest = sections.toSorted((a, b) => b.products.length - a.products.length)[0];
  if (largest === undefined || sections.some(({ name }) => name === t`Cocktails`)) return t`Cocktails`;
  return isHome ? t`House drinks` : largest.name;
}
