import type { QueryClient } from "@tanstack/react-query";
import { accountStore } from "~/lib/account-store";
import { persistQueries } from "~/lib/kept-answers";

const WORKER_DELAY_MS = 1_500; // It fetches all pages of guests; the one that is open has the network first.

/** A guest's files are kept for everybody. Who works at a bar gets the others, too, so that an update of the
 * site takes no page away from under them. */
function keepStaffFiles(): void {
  if (accountStore.get()?.role === "merchant") navigator.serviceWorker.controller?.postMessage("keep_staff_files");
}

/** Lets the site open, and be read, without a network. Over plain HTTP browsers have no workers: pages that
 * are open then still keep what they show. */
export function workOffline(queryClient: QueryClient): void {
  persistQueries(queryClient);
  if (!import.meta.env.PROD || !("serviceWorker" in navigator)) return;
  navigator.serviceWorker.addEventListener("controllerchange", keepStaffFiles);
  accountStore.subscribe(keepStaffFiles);
  keepStaffFiles();
  setTimeout(() => {
    // Refused where storage is forbidden or the certificate is not trusted; the site then needs its network.
    // A classic script, since it imports nothing: not every supported browser runs a worker as a module.
    navigator.serviceWorker.register("/worker.js").catch(() => undefined);
  }, WORKER_DELAY_MS);
}
