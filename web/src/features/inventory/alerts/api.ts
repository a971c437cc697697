import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { acknowledgeAlert, listAlerts } from "~/client/sdk.gen";
import type { AlertAnswer } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { readWithMinIndex } from "~/lib/bar-news";
import { useRefreshOn } from "~/lib/refresh-on";

const PAST_MAX = 100;

/** The latest resolved alerts, newest first. */
export function usePastAlerts(bar: string) {
  const queryKey = ["alerts", bar];
  const query = { state: "resolved", limit: PAST_MAX };
  useRefreshOn(bar, /^stock\.recovered/, queryKey);
  return useQuery({
    queryKey,
    queryFn: async () =>
      (await readWithMinIndex(bar, (headers) => unwrap(listAlerts({ path: { bar }, headers, query })))).items,
  });
}

export function useAcknowledge(bar: string) {
  const queryClient = useQueryClient();
  return useMutation({
    mutationFn: (alert: AlertAnswer) => unwrap(acknowledgeAlert({ path: { alert_id: alert.id } })),
    onSettled: () => queryClient.invalidateQueries({ queryKey: ["stock", bar, "levels"] }),
  });
}
