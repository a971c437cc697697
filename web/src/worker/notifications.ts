import type { DrinksMark, NumberMark, PushWords, PushWordsPlace } from "../lib/push-words";

const [CACHE, ADDRESS]: PushWordsPlace = ["push-words", "/push-words"];
const DRINKS_MARK: DrinksMark = "{drinks}";
const NUMBER_MARK: NumberMark = "{number}";
const ICON = "/icons/192.png";

/** The push message that the server sends when an order's status changes, or with the status `edited`. */
export interface OrderUpdate {
  type: "order";
  order_id: string;
  number: number;
  status: string;
  bar_name: string;
  changes?: { kind: string; name: string; quantity: number }[];
}

/** A push message for staff. The server has already written its text. */
export interface StaffAlert {
  type: "alert";
  title: string;
  body: string;
  path: string;
  tag: string;
}

function describeAlert({ title, body, path, tag }: StaffAlert): [title: string, options: NotificationOptions] {
  return [title, { body, tag, icon: ICON, data: path }];
}

/** Reads the notification texts that the page stored. Undefined if the browser has evicted them. */
async function readWords(): Promise<PushWords | undefined> {
  const kept = await (await caches.open(CACHE)).match(ADDRESS);
  return kept === undefined ? undefined : ((await kept.json()) as PushWords);
}

/** Shows a notification. It makes a sound unless an identical one is already shown, as happens after a failover. */
export async function showPushMessage(
  registration: ServiceWorkerRegistration,
  news: OrderUpdate | StaffAlert,
): Promise<void> {
  const [title, options] = news.type === "alert" ? describeAlert(news) : await describeOrderUpdate(news);
  const shown = await registration.getNotifications({ tag: options.tag ?? "" }).catch(() => []);
  const isRepeat = shown.some((one) => one.title === title && one.body === options.body);
  // Without `renotify`, a notification that replaces another under its tag is silent.
  const alerting: NotificationOptions & { renotify: boolean } = { ...options, renotify: !isRepeat };
  await registration.showNotification(title, alerting);
}

/** Builds an order notification in the guest's language. Without stored texts, it has only the bar and the number. */
export async function describeOrderUpdate(news: OrderUpdate): Promise<[title: string, options: NotificationOptions]> {
  const words = await readWords().catch(() => undefined);
  const said = words?.news[news.status];
  const number = String(news.number);
  const options = {
    tag: news.order_id, // Each update of an order replaces its previous notification.
    icon: ICON,
    data: `/orders/${encodeURIComponent(news.order_id)}`,
  };
  if (words === undefined || said === undefined) return [news.bar_name, { ...options, body: `#${number}` }];
  const changes = news.changes?.map(({ kind, name, quantity }) =>
    words.changes?.[kind]?.replace(DRINKS_MARK, () => `${quantity} × ${name}`),
  );
  const detail = changes?.join("\n") ?? said.detail;
  return [
    said.title.replace(NUMBER_MARK, number),
    { ...options, body: `${detail}\n${news.bar_name}`, lang: words.language, dir: words.direction },
  ];
}
