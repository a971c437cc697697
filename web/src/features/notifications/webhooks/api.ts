import { useMutation, useQuery } from "@tanstack/react-query";
import { addWebhook, changeWebhook, listWebhooks, removeWebhook, deliverTestEvent } from "~/client/sdk.gen";
import type { NewWebhook, WebhookAnswer, WebhookTestAnswer } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { useRefreshingMutation } from "~/lib/refreshing-mutation";

export type Webhook = WebhookAnswer;
export type TestAnswer = WebhookTestAnswer;
export type WebhookEvent = NewWebhook["events"][number];

const POLL_MS = 10_000; // The server records deliveries every few seconds.

export function useWebhooks(bar: string) {
  return useQuery({
    queryKey: ["webhooks", bar],
    queryFn: async () => (await unwrap(listWebhooks({ path: { bar } }))).items,
    refetchInterval: POLL_MS,
  });
}

export function useAddWebhook(bar: string) {
  return useRefreshingMutation(["webhooks", bar], (body: NewWebhook) => unwrap(addWebhook({ path: { bar }, body })));
}

export function useSwitchWebhook(bar: string) {
  return useRefreshingMutation(["webhooks", bar], ({ id, isOn }: { id: string; isOn: boolean }) =>
    unwrap(changeWebhook({ path: { bar, webhook_id: id }, body: { is_on: isOn } })),
  );
}

export function useRemoveWebhook(bar: string) {
  return useRefreshingMutation(["webhooks", bar], (id: string) =>
    unwrap(removeWebhook({ path: { bar, webhook_id: id } })),
  );
}

export function useTestWebhook(bar: string) {
  return useMutation({ mutationFn: (id: string) => unwrap(deliverTestEvent({ path: { bar, webhook_id: id } })) });
}
