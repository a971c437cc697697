/** `/work/night-owl/stock/1234` at another bar: its stock, for what is deeper is of one bar only. */
export function samePageAt(pathname: string, slug: string): string {
  const [, work, , page] = pathname.split("/");
  return ["", work, slug, ...(page ? [page] : [])].join("/");
}
