import { readStored, writeStored } from "~/lib/storage";
import { createStore, useStore } from "~/lib/store";

/** The origins for links that other devices open. Pages get them through `components/staff/shared-link.tsx`. */

export interface LinkOrigins {
  /** The origin for shared links. The page's own origin may be a single machine's address, or localhost. */
  origin: string;
  /** An alternative origin that works without mDNS, if `origin` needs mDNS. */
  fallback: string | undefined;
  /** True if the user must enter the network address, because neither the server nor the page's URL provides it. */
  needsAddress: boolean;
}

const STORED_AS = "link-origin";
const LOOPBACK_HOST = /^((.+\.)?localhost\.?|127(\.\d+){3}|0\.0\.0\.0|\[::1?\])$/;

const typedOrigin = createStore(readStored(STORED_AS, (value) => parseAddress(String(value))));

/** Whether the URL's host is a loopback address, which no other device can use. */
export function isLoopback(url: string): boolean {
  return LOOPBACK_HOST.test(parseUrl(url)?.hostname ?? "");
}

function parseUrl(text: string): URL | null {
  try {
    return new URL(text);
  } catch {
    return null;
  }
}

/** Parses a typed address into an origin, or null if phones cannot open it. A bare host gets this page's port. */
export function parseAddress(text: string): string | null {
  const isBare = !text.includes("://");
  const url = parseUrl(isBare ? `${location.protocol}//${text}` : text);
  if (url === null || isLoopback(url.href)) return null;
  // A browser would complete "192.168.1" to 192.168.0.1.
  if (!text.toLowerCase().includes(url.hostname) && !url.hostname.includes("xn--")) return null;
  if (isBare && !/:\d+(\/|$)/.test(text)) url.port = location.port;
  return /^https?:\/\/([\w.-]+|\[[\da-f:]+\])(:\d+)?$/.test(url.origin) ? url.origin : null;
}

/** Keeps the machine's network address in this browser. */
export function rememberAddress(origin: string): void {
  writeStored(STORED_AS, origin);
  typedOrigin.set(origin);
}

const readTag = (name: string) => document.querySelector<HTMLMetaElement>(`meta[name="${name}"]`)?.content;

export function useLinkOrigins(): LinkOrigins {
  const typed = useStore(typedOrigin);
  const known = readTag("bitebyte-link-origin") ?? location.origin;
  if (isLoopback(known)) return { origin: typed ?? known, fallback: undefined, needsAddress: true };
  const address = readTag("bitebyte-link-address");
  return { origin: known, fallback: address === known ? undefined : address, needsAddress: false };
}
