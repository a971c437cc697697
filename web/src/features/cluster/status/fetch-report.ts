import { getCluster } from "~/client/sdk.gen";
import type { ClusterAnswer, GetClusterData } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { findMembersTag } from "~/lib/member";

const CLUSTER_URL: GetClusterData["url"] = "/api/v1/cluster";
const HEAD_START_MS = 500; // A machine that has lost power does not refuse connections. It just stays silent.
const TIMEOUT_MS = 5_000;

export interface Report {
  cluster: ClusterAnswer;
  /** False if another member responded in place of the one that serves this page. */
  isFromOwnNode: boolean;
}

function askAllMembers(signal: AbortSignal): Promise<Report> {
  const tag = findMembersTag();
  return Promise.any(
    (tag?.content.split(" ") ?? []).map(async (origin) => {
      signal.throwIfAborted();
      const response = await fetch(origin + CLUSTER_URL, { cache: "no-store", credentials: "omit", signal });
      const cluster = (await response.json()) as ClusterAnswer;
      if (cluster.cluster_id !== tag?.dataset.cluster) throw new Error(`${origin} did not report on this cluster.`);
      return { cluster, isFromOwnNode: false };
    }),
  );
}

/**
 * Asks this page's node for the cluster's status, and the other members if it is silent. Returns null if none responds.
 * Browser failover alone would miss an election, because it waits for a member that has a leader.
 */
export async function fetchReport(): Promise<Report | null> {
  const requests = new AbortController();
  const { signal } = requests;
  const deadline = setTimeout(() => requests.abort(), TIMEOUT_MS);
  const own = unwrap(getCluster({ signal })).then((cluster) => ({ cluster, isFromOwnNode: true }));
  const others = new Promise((resolve) => {
    setTimeout(resolve, HEAD_START_MS);
    own.catch(resolve);
  }).then(() => askAllMembers(signal));
  const report = await Promise.any([own, others]).catch(() => null);
  clearTimeout(deadline);
  requests.abort();
  return report;
}
