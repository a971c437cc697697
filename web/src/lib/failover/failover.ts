import type { AnyRouter } from "@tanstack/react-router";
import { accountStore } from "~/lib/account-store";
import { reportReachable } from "~/lib/connection";
import { findReady, isReady, startHeartbeat } from "~/lib/heartbeat";
import { currentMember } from "~/lib/member";
import { onStoredElsewhere } from "~/lib/storage";
import { CarriedSession } from "./carried-session";
import { homeMember, otherMember, type WatchedMember } from "./members";
import { followPictures } from "./pictures";
import { SiteCacher } from "./site-files";
import { staysReady } from "./stream-watch";

/** Moves the page to another member when its own fails, and back (docs/internals/browser-failover.md). */

const HEARTBEAT_MS = 1_000; // With the 1.5 s response timeout, the page moves about 3 s after a failure.
/** A page that loaded offline has no token, so a move signs it out, and any member may respond first when the network
 * returns. It waits this many heartbeats for its own member, and then moves so that the user can sign in again. */
const DEFERRED_MOVES_MAX = 3;

/**
 * Starts monitoring the members listed in `tag` (see `findMembersTag`). Returns a stop function.
 *
 * `reopenAt` loads the site from another member, for a visitor whose own member failed before the site was cached.
 */
export function startFailover(
  tag: HTMLMetaElement,
  router: Pick<AnyRouter, "subscribe">,
  reopenAt: (origin: string) => void,
): () => void {
  const session = new CarriedSession();
  const siteFiles = new SiteCacher();
  const home = homeMember(session);
  const origins = tag.content.split(" ").filter((origin) => origin !== location.origin);
  const members = [home, ...origins.map((origin) => otherMember(origin, tag.dataset.cluster ?? "", session))];
  let current = home;
  let isReturning = false;
  let deferredMoves = 0;

  const moveTo = (member: WatchedMember) => {
    current = member;
    currentMember.set(member);
    // Only the page's own member can supply the missing code. An account stays, because a new origin would sign it out.
    if (member !== home && !siteFiles.hasGuestFiles && accountStore.get() === null) reopenAt(member.origin);
    setTimeout(() => reportReachable("answers")); // Runs after the requests aborted by the move have failed.
  };
  const prepare = () => {
    if (current !== home) return;
    void session.takeFromCookie();
    void siteFiles.cache();
  };
  // A reload needs the cookie, and only the page's own member can set that.
  const tryToReturn = async () => {
    if (current === home || isReturning) return;
    isReturning = true;
    if ((await isReady(home.probe)) && (await session.putIntoCookie()) && current.pending === 0) moveTo(home);
    isReturning = false;
  };
  const check = async () => {
    const before = current;
    const others = members.filter((member) => member !== before);
    const found = await findReady(before, others, staysReady);
    const wouldSignOut = before === home && found !== null && found !== home && session.isOnlyInCookie;
    deferredMoves = wouldSignOut ? deferredMoves + 1 : 0;
    if (found === null || (wouldSignOut && deferredMoves <= DEFERRED_MOVES_MAX)) return false;
    if (found !== before && current === before && (found !== home || (await session.putIntoCookie()))) moveTo(found);
    prepare();
    void tryToReturn();
    return true;
  };
  const onAccount = () => {
    session.noteAccount();
    prepare();
  };

  // Replaces `fetch` in place. Setting the store would count as a move, and abort the requests in flight.
  Object.assign(currentMember.get(), { fetch: home.fetch });
  const unsubscribe = accountStore.subscribe(onAccount);
  onStoredElsewhere("account", onAccount);
  // A guest who signs in as staff after a move lacks the code of the staff pages, so the new member serves them.
  const stopRedirecting = router.subscribe("onBeforeLoad", ({ toLocation: { pathname, href } }) => {
    if (current !== home && siteFiles.hasSkipped(pathname)) location.assign(current.origin + href);
  });
  followPictures();
  prepare();
  const stopHeartbeat = startHeartbeat(check, HEARTBEAT_MS);
  return () => {
    unsubscribe();
    stopRedirecting();
    stopHeartbeat();
  };
}
