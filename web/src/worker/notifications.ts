import type { NumberMark, PushWords, PushWordsPlace } from "../lib/push-words";

const [CACHE, ADDRESS]: PushWordsPlace = ["push-words", "/push-words"];
const NUMBER_MARK: NumberMark = "{number}";
const ICON = "/icons/192.png";

/** News of an order, as the bar pushes it. */
export interface OrderUpdate {
  type: "order";
  order_id: string;
  number: number;
  status: string;
  bar_name: string;
}

/** An alert for staff, which the server has already worded. */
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

/** Undefined where the browser has thrown them away. */
async function readWords(): Promise<PushWords | undefined> {
  const kept = await (await caches.open(CACHE)).match(ADDRESS);
  return kept === undefined ? undefined : ((await kept.json()) as PushWords);
}

/** Shows the news, with sound unless the very same is shown already, as after a failover. */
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

/** The news in the guest's language; the bar's name and the order's number where there are no words for it. */
export async function describeOrderUpdate(news: OrderUpdate): Promise<[title: string, options: NotificationOptions]> {
  const words = await readWords().catch(() => undefined);
  const said = words?.news[news.status];
  const number = String(news.number);
  const options = {
    tag: news.order_id, // The next news of an order takes the place of the last, and none comes twice.
    icon: ICON,
    data: `/orders/${encodeURIComponent(news.order_id)}`,
  };
  if (words === undefined || said === undefined) return [news.bar_name, { ...options, body: `#${number}` }];
  return [
    said.title.replace(NUMBER_MARK, number),
    { ...options, body: `${said.detail}\n${news.bar_name}`, lang: words.language, dir: words.direction },
  ];
}
