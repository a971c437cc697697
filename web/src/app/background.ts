import type { QueryClient } from "@tanstack/react-query";
import { linkWithVisit, resumeCarriedVisit } from "~/app/carried-visit";
import { router } from "~/app/router";
import { prepareDialogs } from "~/components/dialog";
import { ignoreSecondTaps } from "~/lib/double-tap";
import { startFailover } from "~/lib/failover/failover";
import { loadCatalogue, onLanguageChosen, withCatalogues } from "~/lib/language";
import { startLive } from "~/lib/live-stream";
import { findMembersTag } from "~/lib/member";
import { workOffline } from "~/lib/offline";
import { readStored } from "~/lib/storage";

const PRELOAD_DELAY_MS = 1_000; // The rest of the menu has rendered by then.

/** Starts what the first view does not need: the live stream, browser failover, offline support and preloading. */
export function startBackground(queryClient: QueryClient): void {
  ignoreSecondTaps();
  startLive();
  const tag = findMembersTag();
  if (tag !== null) {
    resumeCarriedVisit(router.history);
    startFailover(tag, router, (origin) => location.replace(origin + linkWithVisit(location)));
  }
  onLanguageChosen(prepareProblems);
  setTimeout(prepareRest, PRELOAD_DELAY_MS);
  workOffline(queryClient);
}

function prepareRest(): void {
  prepareDialogs();
  void loadCatalogue("order").catch(() => undefined); // The ordering pages retry the download.
  prepareProblems();
  if (readStored("sign-out", Boolean))
    void import("~/features/accounts/account/sign-out")
      .then(({ finishSignOut }) => finishSignOut())
      .catch(() => undefined); // The next visit tries again.
}

function prepareProblems(): void {
  void withCatalogues(() => import("~/features/kernel/problems/words"))()
    .then(({ tellProblemsInOwnWords }) => tellProblemsInOwnWords())
    .catch(() => undefined); // Errors then show the server's text.
}
