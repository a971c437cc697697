import { t } from "@lingui/core/macro";
import { ApiProblem, describeError } from "~/lib/problem";

const IN_ROW = /^row (\d+): (.*)$/s;

/** Describes why a whole file was refused, without duplicates and with the row if there is one. */
export function describeRefusal(error: unknown): string[] {
  const summary = describeError(error);
  const faults = error instanceof ApiProblem ? error.errors : [];
  return [
    summary,
    ...faults.flatMap(({ pointer, message }) => {
      const [, row = "1", text = message] = IN_ROW.exec(message) ?? [];
      const place = [row !== "1" && t`row ${row}`, pointer.slice(1)].filter(Boolean).join(", ");
      if (!summary.includes(text)) return place === "" ? text : t`In ${place}: ${text}`;
      return row === "1" ? [] : t`See row ${row}.`;
    }),
  ];
}
