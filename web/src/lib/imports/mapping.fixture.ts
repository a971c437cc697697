import type { Mapping } from "./mapping";

/** Builds a mapping for tests. Its columns A, B, C… have these targets. */
export function mappingWith(...targets: (string | null)[]): Mapping {
  const columns = targets.map((target, at) => {
    const [field = null, unit = null] = target?.split(":") ?? [];
    return { number: at + 1, header: String.fromCharCode(65 + at), field, unit, size: null, samples: [] };
  });
  return {
    columns,
    fields: [...new Set(columns.flatMap(({ field }) => field ?? []))],
    repeatable: ["price", "amount", "allergen"],
    questions: [],
    rows: [],
    top_rows: [],
    header_row: 1,
    sheets: [],
    sheet: null,
  };
}
