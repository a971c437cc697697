import { useLocation } from "@tanstack/react-router";
import { Suspense } from "react";
import { withCatalogues } from "~/lib/language";
import { lastWorkBar } from "~/lib/last-work-bar";
import { lazyOptional } from "~/lib/lazy-optional";
import { useAccount, useProfile } from "~/lib/session";
import { useStore } from "~/lib/store";
import { lastMenu } from "~/lib/visit";

const load = withCatalogues(async () => (await import("~/app/staff-chunks")).staffChunks.work());
// If it cannot load, the connection banner already says that the page is out of date.
const OwnBarShell = lazyOptional(async () => (await load()).OwnBarShell);

/**
 * Returns the bar that this device last worked at, on a page that is not one of its staff pages. It is null for
 * guests, and for staff who are out at another bar.
 */
export function useWorkBarInBackground(): string | null {
  const isStaff = useAccount()?.role === "merchant";
  const bars = useProfile().data?.bars;
  const pathname = useLocation({ select: (location) => location.pathname });
  const menu = useStore(lastMenu);
  if (!isStaff || pathname.startsWith("/work/")) return null;
  const bar = lastWorkBar();
  const own = bars?.find(({ id, slug }) => bar === slug || bar === id);
  // A link can open these settings on a device that has not worked at a bar.
  if (own === undefined && /^\/(admin|notifications\/settings)$/.test(pathname)) return bars?.[0]?.slug ?? null;
  const isOut = /^\/(bars|orders)\b/.test(pathname) && menu !== null && menu !== own?.slug;
  return own === undefined || isOut ? null : bar;
}

/** Keeps the staff navigation and the announcement of new orders on pages that guests use too. Guests load none of it. */
export function ShellIfStaff() {
  const bar = useWorkBarInBackground();
  if (bar === null) return null;
  return (
    <Suspense>
      <OwnBarShell bar={bar} />
    </Suspense>
  );
}
