import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { getMailSettings, listDestinations, listNotificationServices } from "~/client/sdk.gen";
import type { DestinationAnswer } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { useAccount } from "~/lib/session";

export type Destination = DestinationAnswer;
export type Topic = Destination["topics"][number];

const KEY = "notification-settings";
const POLL_MS = 10_000; // Polled, because no event reports delivery errors.

function useSetting<Answer>(name: string, read: () => Promise<Answer>) {
  return useQuery({ queryKey: [KEY, name, useAccount()?.id], queryFn: read, refetchInterval: POLL_MS });
}

export const useDestinations = () => useSetting("own", () => unwrap(listDestinations()));
export const useMailSettings = () => useSetting("mail", () => unwrap(getMailSettings()));
export const useServices = () => useSetting("services", () => unwrap(listNotificationServices()));

/** A mutation that refetches the notification settings afterwards. Changes with the same `scope` are sent in order. */
export function useChange<Output, Input = void>(change: (input: Input) => Promise<Output>, scope?: string) {
  const queryClient = useQueryClient();
  return useMutation({
    mutationFn: change,
    ...(scope !== undefined && { scope: { id: scope } }),
    onSettled: () => queryClient.invalidateQueries({ queryKey: [KEY] }),
  });
}
