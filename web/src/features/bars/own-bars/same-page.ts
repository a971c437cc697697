/** Returns the same top-level staff page at another bar. Deeper segments are dropped, as they belong to one bar. */
export function samePageAt(pathname: string, slug: string): string {
  const [, work, , page] = pathname.split("/");
  return ["", work, slug, ...(page ? [page] : [])].join("/");
}
