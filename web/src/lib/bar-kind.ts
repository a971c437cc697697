import type { BarAnswer } from "~/client/types.gen";
import { useBar } from "~/lib/bar";

export type BarKind = BarAnswer["kind"];

/** Whether the bar is a home bar, which gets simpler pages. */
export function useIsHome(bar: string): boolean {
  return useBar(bar).data?.kind === "home";
}
