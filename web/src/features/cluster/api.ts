import { useQuery } from "@tanstack/react-query";
import { getCluster } from "~/client/sdk.gen";
import type { UpkeepAnswer } from "~/client/types.gen";
import { unwrap } from "~/lib/api";

export type Upkeep = UpkeepAnswer;

const ASK_AGAIN_MS = 30_000;

const CLUSTER = { queryKey: ["cluster"], queryFn: () => unwrap(getCluster()), refetchInterval: ASK_AGAIN_MS };

/** How the machines of the bar are, as the one sees it that served this page; null for who runs no bar. */
export function useUpkeep() {
  return useQuery({ ...CLUSTER, select: (cluster) => cluster.upkeep });
}

/** The date that new orders get, while that is in the future; otherwise null. */
export function useFutureLogTime() {
  return useQuery({ ...CLUSTER, select: (cluster) => cluster.future_log_time });
}
