/** The bar's `.local` origin, if the server wants it in links that are printed or sent. */
export function findLocalOrigin(): string | undefined {
  return document.querySelector<HTMLMetaElement>('meta[name="bitebyte-link-origin"]')?.content;
}

/** What shared links start with. This page's own address may be that of one machine, or localhost. */
export function linkOrigin(): string {
  return findLocalOrigin() ?? location.origin;
}
