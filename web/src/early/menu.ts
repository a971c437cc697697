import type { GetMenuData, MenuAnswer } from "~/client/types.gen";

const MENU_PAGE = /^\/bars\/([\w-]+)(\/tables\/[\w-]+)?\/?$/;
const MENU_URL: GetMenuData["url"] = "/api/v1/bars/{bar}/menu";

let asked: { bar: string; answer: Promise<MenuAnswer | undefined> } | undefined;

/** Asks for the menu, as a guest, if `path` is a menu's page. */
export function prefetchMenu(path: string): void {
  const bar = MENU_PAGE.exec(path)?.[1];
  if (bar === undefined) return;
  const answer = fetch(MENU_URL.replace("{bar}", bar), { credentials: "omit" })
    .then((response) => (response.ok ? (response.json() as Promise<MenuAnswer>) : undefined))
    .catch(() => undefined);
  asked = { bar, answer };
}

/** Whose menu was asked for, until it is taken. */
export function prefetchedBar(): string | undefined {
  return asked?.bar;
}

/** That answer, once. Nothing if it failed in any way: whoever needs the menu asks again, and can say why. */
export function takePrefetchedMenu(bar: string): Promise<MenuAnswer | undefined> | undefined {
  const answer = asked?.bar === bar ? asked.answer : undefined;
  asked = undefined;
  return answer;
}
