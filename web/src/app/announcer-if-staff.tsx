import { Suspense } from "react";
import { withCatalogues } from "~/lib/language";
import { lazyOptional } from "~/lib/lazy-optional";
import { useAccount } from "~/lib/session";

const load = withCatalogues(async () => (await import("~/app/staff-chunks")).staffChunks.work());
// If it cannot load, the connection banner already says that the page is out of date.
const Announcer = lazyOptional(async () => (await load()).OwnBarAnnouncer);

/** Tells staff about new orders on a page that guests use too. Guests load none of it. */
export function AnnouncerIfStaff() {
  if (useAccount()?.role !== "merchant") return null;
  return (
    <Suspense>
      <Announcer />
    </Suspense>
  );
}
