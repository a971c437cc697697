import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { addPushSubscription, removePushSubscription } from "~/client/sdk.gen";
import type { PushSubscriptionRequest } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { currentLanguage } from "~/lib/language";
import { changeTexts, describeEdited, ORDER_STATUSES, statusTexts } from "~/lib/order-status";
import { alertDestinationId, findPushSupport, subscribeBrowser } from "~/lib/push";
import type { DrinksMark, NumberMark, PushWords, PushWordsPlace } from "~/lib/push-words";
import { useAccount } from "~/lib/session";
import { readStored, writeStored } from "~/lib/storage";

const [CACHE, ADDRESS]: PushWordsPlace = ["push-words", "/push-words"];
const DRINKS_MARK: DrinksMark = "{drinks}";
const NUMBER_MARK: NumberMark = "{number}";

/** This flag turns order updates off while the subscription stays active for staff alerts. */
const MUTED = "push.muted";

/** Stores the notification texts in the current language for the service worker. */
async function storeTextsForWorker(): Promise<void> {
  const news = ORDER_STATUSES.map((status): [string, PushWords["news"][string]] => {
    const { news: describe, detail } = statusTexts(status);
    return [status, { title: describe(NUMBER_MARK), detail }];
  });
  news.push(["edited", { title: describeEdited(NUMBER_MARK), detail: "" }]);
  const direction = document.documentElement.dir === "rtl" ? "rtl" : "ltr";
  const words: PushWords = {
    language: currentLanguage(),
    direction,
    news: Object.fromEntries(news),
    changes: changeTexts(DRINKS_MARK),
  };
  await (await caches.open(CACHE)).put(ADDRESS, new Response(JSON.stringify(words)));
}

async function register(subscription: PushSubscription): Promise<string> {
  await storeTextsForWorker();
  const body = subscription.toJSON() as PushSubscriptionRequest;
  return (await unwrap(addPushSubscription({ body }))).id;
}

async function subscribe(): Promise<string> {
  writeStored(MUTED, null);
  return register(await subscribeBrowser());
}

async function findSubscription(): Promise<PushSubscription | null> {
  const registration = await navigator.serviceWorker.getRegistration();
  return (await registration?.pushManager.getSubscription()) ?? null;
}

/** Returns this browser's push subscription for order updates, and the mutations that turn it on and off. */
export function usePush() {
  const queryClient = useQueryClient();
  const queryKey = ["push", useAccount()?.id, currentLanguage()];
  const told = useQuery({
    queryKey,
    // The server drops a subscription when its session ends, so an existing one is registered again.
    queryFn: async () => {
      const subscription = await findSubscription();
      return subscription === null || readStored(MUTED, Boolean) ? null : register(subscription);
    },
    enabled: findPushSupport() === "possible",
    staleTime: Number.POSITIVE_INFINITY,
  });
  const begin = useMutation({
    mutationFn: subscribe,
    onSuccess: (id) => queryClient.setQueryData(queryKey, id),
  });
  const end = useMutation({
    mutationFn: async (id: string) => {
      await unwrap(removePushSubscription({ path: { subscription_id: id } }));
      if (alertDestinationId.get() === id) writeStored(MUTED, true);
      else await (await findSubscription())?.unsubscribe();
    },
    onSuccess: () => queryClient.setQueryData(queryKey, null),
  });
  return { told, begin, end };
}
