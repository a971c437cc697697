import { t } from "@lingui/core/macro";
import { formatAbv } from "~/lib/label";

/** The props of an ABV field that starts empty, so that whatever is typed is the bottle's own, even the same figure. */
export function estimateProps(permille: number): { placeholder: string; hint: string } {
  return { placeholder: formatAbv(permille, true), hint: t`Usual for its kind. Enter the ABV on your bottle.` };
}
