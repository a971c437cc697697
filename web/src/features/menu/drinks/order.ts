export interface SectionOf<T> {
  /** A stable identity for the section, which does not change when it is renamed. */
  key: string;
  name: string;
  products: T[];
}

/** Groups products by section, preserving their order. */
export function groupBySection<T extends { section: string }>(products: readonly T[]): SectionOf<T>[] {
  const sections = new Map<string, T[]>();
  for (const product of products) {
    const listed = sections.get(product.section);
    if (listed === undefined) sections.set(product.section, [product]);
    else listed.push(product);
  }
  return Array.from(sections, ([name, listed]) => ({ key: name, name, products: listed }));
}

/** Returns the list with the item at `index` moved up or down by one. */
function moveItem<T>(items: readonly T[], index: number, by: -1 | 1): T[] {
  const moved = [...items];
  const [item] = moved.splice(index, 1);
  if (item !== undefined) moved.splice(Math.max(0, index + by), 0, item);
  return moved;
}

export function moveSection<T>(sections: readonly SectionOf<T>[], index: number, by: -1 | 1): SectionOf<T>[] {
  return moveItem(sections, index, by);
}

export function renameSection<T>(sections: readonly SectionOf<T>[], index: number, name: string): SectionOf<T>[] {
  return sections.map((section, place) => (place === index ? { ...section, name } : section));
}

/** Moves a product up or down by one. At the edge of its section, it moves into the adjacent section. */
export function moveProduct<T extends { id: string; status: string }>(
  sections: readonly SectionOf<T>[],
  id: string,
  by: -1 | 1,
): SectionOf<T>[] {
  const from = sections.findIndex(({ products }) => products.some((product) => product.id === id));
  const section = sections[from];
  if (section === undefined) return [...sections];
  // Archived products are not shown, so a move skips them.
  const listed = [
    ...section.products.filter(({ status }) => status !== "archived"),
    ...section.products.filter(({ status }) => status === "archived"),
  ];
  const seen = listed.filter(({ status }) => status !== "archived").length;
  const place = listed.findIndex((product) => product.id === id);
  const isInside = place + by >= 0 && place + by < seen;
  if (isInside)
    return sections.map((one, index) => (index === from ? { ...one, products: moveItem(listed, place, by) } : one));
  const [moved] = listed.splice(place, 1);
  const neighbour = sections[from + by];
  if (moved === undefined || neighbour === undefined) return [...sections];
  return sections.map((one, index) => {
    if (index === from) return { ...one, products: listed };
    if (index === from + by)
      return { ...one, products: by === 1 ? [moved, ...one.products] : [...one.products, moved] };
    return one;
  });
}

/** Converts the sections to the request's format, merging those that have the same name. */
export function arrangedSections<T extends { id: string }>(
  sections: readonly SectionOf<T>[],
): { name: string; product_ids: string[] }[] {
  const arranged = new Map<string, string[]>();
  for (const { name, products } of sections) {
    if (products.length > 0)
      arranged.set(name.trim(), [...(arranged.get(name.trim()) ?? []), ...products.map(({ id }) => id)]);
  }
  return Array.from(arranged, ([name, ids]) => ({ name, product_ids: ids }));
}
