import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { describeOrderUpdate, showPushMessage } from "./notifications";

const news = { type: "order", order_id: "o-7", number: 12, status: "ready", bar_name: "Night Owl" } as const;

/** The notification texts that the page has stored. */
let left: object | undefined;
const match = async () => (left === undefined ? undefined : Response.json(left));

beforeEach(() => {
  vi.stubGlobal("caches", { open: async () => ({ match }) });
});

afterEach(() => vi.unstubAllGlobals());

it("builds an order notification in the guest's language, with a link to the order", async () => {
  const words = { title: "Bestellung {number} ist fertig", detail: "Komm an die Bar." };
  left = { language: "de", direction: "ltr", news: { ready: words } };
  const [title, options] = await describeOrderUpdate(news);
  expect(title).toBe("Bestellung 12 ist fertig");
  expect(options).toMatchObject({ body: "Komm an die Bar.\nNight Owl", lang: "de", tag: "o-7", data: "/orders/o-7" });
});

it("names the drinks that staff changed", async () => {
  left = { news: { edited: { title: "Changed", detail: "" } }, changes: { removed: "Removed: {drinks}" } };
  const changes = [{ kind: "removed", name: "Ca$$is", quantity: 2 }];
  const [, { body }] = await describeOrderUpdate({ ...news, status: "edited", changes });
  expect(body).toBe("Removed: 2 × Ca$$is\nNight Owl");
});

it("falls back to the bar's name and the order number if no text is stored for the status", async () => {
  left = undefined;
  expect((await describeOrderUpdate(news))[0]).toBe("Night Owl");
  left = { language: "de", direction: "ltr", news: {} };
  expect((await describeOrderUpdate(news))[1].body).toBe("#12");
});

it("plays a sound when an order's status changes, but not for a duplicate message", async () => {
  const said = { accepted: { title: "Accepted", detail: "" }, ready: { title: "Ready", detail: "" } };
  left = { language: "en", direction: "ltr", news: said };
  const shown: { title: string; renotify?: boolean }[] = [];
  const registration = {
    getNotifications: async () => shown.slice(-1),
    showNotification: async (title: string, options: object) => void shown.push({ title, ...options }),
  } as unknown as ServiceWorkerRegistration;
  await showPushMessage(registration, { ...news, status: "accepted" });
  await showPushMessage(registration, news);
  await showPushMessage(registration, news);
  expect(shown.map(({ renotify }) => renotify)).toEqual([true, true, false]);
});

it("shows a staff alert with the server's text and a link to its page", async () => {
  const showNotification = vi.fn<ServiceWorkerRegistration["showNotification"]>();
  const registration = { getNotifications: async () => [], showNotification } as unknown as ServiceWorkerRegistration;
  await showPushMessage(registration, {
    type: "alert",
    title: "Low stock",
    body: "Gin",
    path: "/notifications",
    tag: "a",
  });
  expect(showNotification.mock.calls).toMatchObject([["Low stock", { body: "Gin", data: "/notifications" }]]);
});
