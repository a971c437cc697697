import { useLocation, useNavigate } from "@tanstack/react-router";

/** A list's filters by their API names. Empty ones are left out. */
export type Filters = Readonly<Partial<Record<string, string>>>;

/** Keeps the filters with these names in the URL's query, so that links, reloads and Back restore them. */
export function useUrlFilters(names: readonly string[]): [Filters, (filters: Filters) => void] {
  const search: Record<string, unknown> = useLocation({ select: (location) => ({ ...location.search }) });
  const navigate = useNavigate();
  const setFilters = (filters: Filters) => {
    // The router would write the text "4" in quotation marks.
    const entries = Object.entries(filtersIn(filters, names)).map(([name, text = ""]) => [
      name,
      /^[1-9]\d{0,8}$/.test(text) ? Number(text) : text,
    ]);
    void navigate({ to: ".", search: Object.fromEntries(entries), resetScroll: false });
  };
  return [filtersIn(search, names), setFilters];
}

/** Picks the named values as text. A single date stands for that day. */
export function filtersIn(values: Record<string, unknown>, names: readonly string[]): Filters {
  const all: Record<string, unknown> = { ...values, from: values.from || values.to, to: values.to || values.from };
  return Object.fromEntries(names.map((name) => [name, String(all[name] ?? "").trim()]).filter(([, text]) => text));
}
