export interface AccountSearch {
  /** The path to return to. */
  next?: string;
}

/** Only a path of this site: an address from elsewhere must not be able to send people away. Browsers drop
 * tabs and ends of lines from an address, which may bring two slashes together. */
export function parseAccountSearch({ next }: Record<string, unknown>): AccountSearch {
  return typeof next === "string" && /^\/(?![/\\])\S*$/.test(next) ? { next } : {};
}
