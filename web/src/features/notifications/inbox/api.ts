import { useQuery, useQueryClient } from "@tanstack/react-query";
import { useEffect, useState } from "react";
import { listNotifications, readAllNotifications, readNotification } from "~/client/sdk.gen";
import type { NotificationAnswer } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { useTopic } from "~/lib/live";
import { useRefreshOnOwn } from "~/lib/refresh-on";
import { refreshQueries } from "~/lib/refresh-queries";
import { useRefreshingMutation } from "~/lib/refreshing-mutation";
import { useAccount } from "~/lib/session";

export type Notification = NotificationAnswer;

const SHOWN_MAX = 100; // The capacity of an inbox.

/** Loads the whole inbox, newest first. It makes no request while nobody is signed in. */
export function useInbox() {
  const account = useAccount();
  useRefreshOnOwn(/^(inbox|order\.completed)$/, ["notifications"]);
  return useQuery({
    queryKey: ["notifications"],
    queryFn: () => unwrap(listNotifications({ query: { limit: SHOWN_MAX } })),
    enabled: account !== null,
  });
}

/** How many notifications the signed-in account has not read. Also keeps its roles current. */
export function useUnreadCount(): number {
  const queryClient = useQueryClient();
  const [own, setOwn] = useState<{ unread: number; "staff.changed"?: number }>({ unread: 0 });
  useTopic<typeof own>("me", {
    onState: ({ items }) => setOwn(items),
    onPoll: () => {
      void refreshQueries(queryClient, ["me"]);
      void unwrap(listNotifications({ query: { limit: 1 } })).then(
        ({ unread_count: unread }) => setOwn({ unread }),
        () => undefined, // The next poll tries again.
      );
    },
  });
  const roleChange = own["staff.changed"];
  useEffect(() => {
    if (roleChange !== undefined) void refreshQueries(queryClient, ["me"]);
  }, [roleChange, queryClient]);
  return own.unread;
}

/** Marks one notification as read, or all of them if none is given. */
export function useMarkRead() {
  return useRefreshingMutation(["notifications"], (one: Notification | undefined) =>
    unwrap(one === undefined ? readAllNotifications() : readNotification({ path: { notification_id: one.id } })),
  );
}
