import { useQuery, useQueryClient } from "@tanstack/react-query";
import { getCluster } from "~/client/sdk.gen";
import type { ClusterAnswer, UpkeepAnswer } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { useTopic } from "~/lib/live";

export type Upkeep = UpkeepAnswer;
export type Redundancy = Pick<Upkeep, "outage" | "may_fail" | "machines">;

type Health = Pick<ClusterAnswer, "upkeep" | "future_log_time">;

function useHealth<T>(select: (health: Health) => T) {
  const queryClient = useQueryClient();
  const queryKey = ["cluster"];
  useTopic<Partial<Health>>("cluster", {
    onState: ({ items }) => queryClient.setQueryData(queryKey, { upkeep: null, future_log_time: null, ...items }),
    onPoll: () => void queryClient.invalidateQueries({ queryKey }),
  });
  return useQuery({ queryKey, queryFn: (): Promise<Health> => unwrap(getCluster()), select });
}

/** Loads the status of servers and backups as the serving node sees it. Null for users who run no bar. */
export function useUpkeep() {
  return useHealth((cluster) => cluster.upkeep);
}

/** Loads the timestamp that new orders get if it is in the future, and null otherwise. */
export function useFutureLogTime() {
  return useHealth((cluster) => cluster.future_log_time);
}
