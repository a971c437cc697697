export interface SectionOf<T> {
  /** Tells it apart while it is renamed. */
  key: string;
  name: string;
  products: T[];
}

/** The products by section, in the order in which they come. */
export function groupBySection<T extends { section: string }>(products: readonly T[]): SectionOf<T>[] {
  const sections = new Map<string, T[]>();
  for (const product of products) {
    const listed = sections.get(product.section);
    if (listed === undefined) sections.set(product.section, [product]);
    else listed.push(product);
  }
  return Array.from(sections, ([name, listed]) => ({ key: name, name, products: listed }));
}

/** The list with the item at `index` one place earlier or later. */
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

/** The menu with the product one place earlier or later; from the edge of its section into the next one. */
export function moveProduct<T extends { id: string; status: string }>(
  sections: readonly SectionOf<T>[],
  id: string,
  by: -1 | 1,
): SectionOf<T>[] {
  const from = sections.findIndex(({ products }) => products.some((product) => product.id === id));
  const section = sections[from];
  if (section === undefined) return [...sections];
  // Archived ones are not in sight, so a move goes past them.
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

/** The whole menu as it is sent. Two sections that got the same name are one. */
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
