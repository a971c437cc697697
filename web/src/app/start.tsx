import type { QueryClient } from "@tanstack/react-query";
import { startTransition } from "react";
import { createRoot } from "react-dom/client";
import { App, createQueryClient } from "~/app/app";
import { router } from "~/app/router";
import { prefetchStaffShell } from "~/app/staff/prefetch";
import { awaitEarlyMenu } from "~/features/menu/guest-menu/api";
import { hasUnknownSession } from "~/lib/account-store";
import { firstPaint } from "~/lib/after-paint";
import { configureClient } from "~/lib/api";
import { followNetwork } from "~/lib/connection";
import { startLanguage } from "~/lib/language";
import { followers } from "~/lib/live";
import { batchQueryUpdates } from "~/lib/query-batching";
import "~/styles/tokens.css";
import "~/styles/base.css";

/** Initialises the site and renders the page for the current URL. */
export async function startSite(): Promise<void> {
  configureClient();
  followNetwork();
  const root = document.getElementById("root");
  if (root === null) throw new Error("index.html has no #root");
  if (hasUnknownSession())
    await import("~/features/orders/ordering/recover-session")
      .then(({ recoverSession }) => recoverSession())
      .catch(() => undefined); // The next page load tries again.
  const queryClient = createQueryClient();
  batchQueryUpdates(queryClient);
  // The page's code, its messages and its first data load in parallel.
  const code = router.load();
  await Promise.all([startLanguage(), code, awaitEarlyMenu(queryClient), prefetchStaffShell(queryClient, code)]);
  // A transition lets React render in slices, so that a slow phone stays responsive.
  startTransition(() => createRoot(root).render(<App queryClient={queryClient} />));
  void firstPaint.then(() => loadBackground(queryClient));
}

/** Until this succeeds, the page polls instead of following the live stream. */
function loadBackground(queryClient: QueryClient): void {
  void import("~/app/background").then(
    ({ startBackground }) => startBackground(queryClient),
    () => {
      for (const { handlers } of followers.get()) handlers.current.onPoll();
      setTimeout(() => loadBackground(queryClient), 10_000);
    },
  );
}
