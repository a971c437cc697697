import type { QueryClient } from "@tanstack/react-query";
import { accountStore } from "~/lib/account-store";
import { barOptions } from "~/lib/bar-query";
import { follow } from "~/lib/live";
import { profileOptions } from "~/lib/session";

const STAFF_PAGE = /^\/work\/([\w-]+)\/?(.*)/;
const WAIT_MS_MAX = 200; // After this long, a loading state is better than a blank page.

/**
 * Loads what all staff pages need while the page's `code` loads, and then waits briefly for it. A page that renders after
 * the stream's snapshots reads its data once. One that renders before them has to read it again.
 */
export async function prefetchStaffShell(queryClient: QueryClient, code: Promise<unknown>): Promise<void> {
  const [, bar, page] = STAFF_PAGE.exec(location.pathname) ?? [];
  const account = accountStore.get();
  if (bar === undefined || account?.role !== "merchant") return;
  const topics = [`bar:${bar}`, `board:${bar}`, `tabs:${bar}`, ...(page === "" ? ["cluster"] : [])];
  const stops: (() => void)[] = [];
  const snapshotOf = (topic: string) =>
    new Promise<void>((resolve) => {
      stops.push(follow({ topic, handlers: { current: { onState: () => resolve(), onPoll: resolve } } }));
    });
  await Promise.race([
    Promise.all([
      code,
      import("~/lib/live-stream").then(({ startLive }) => startLive()),
      ...topics.map(snapshotOf),
      queryClient.prefetchQuery(profileOptions(account)),
      queryClient.prefetchQuery(barOptions(bar)),
    ]),
    code.then(() => new Promise((resolve) => void setTimeout(resolve, WAIT_MS_MAX))),
  ]).catch(() => undefined); // The page loads whatever is missing, and reports its failures.
  for (const stop of stops) stop(); // The stream lingers until the page subscribes.
}
