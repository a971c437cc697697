import { t } from "@lingui/core/macro";
import type { LinkProps } from "@tanstack/react-router";
import type { IconName } from "~/components/icon";
import type { Waiting } from "./waiting";

type Path = NonNullable<LinkProps["to"]>;
export type StaffPage = readonly [to: Path, label: string];

/** One entry of the staff navigation. Its link leads to the first of its pages. */
export interface Section {
  label: string;
  icon: IconName;
  pages: StaffPage[];
  /** Pages that belong to the section but have no link in it. */
  unlisted?: Path[];
  /** The kind of waiting work that the section's badge counts. */
  counts?: keyof Waiting;
}

export interface Viewer {
  isOwner: boolean;
  isAdministrator: boolean;
  isHome: boolean;
  charges: boolean;
  /** Tabs from before party mode can still be settled. */
  hasOpenTabs: boolean;
  /** Whether a new venue's checklist is open. */
  isSettingUp: boolean;
}

const when = (isShown: boolean, ...pages: StaffPage[]) => (isShown ? pages : []);

/** Returns the staff sections for this user. A home bar has the shelf instead of Stock, and its four main pages first. */
export function sectionsFor(viewer: Viewer): Section[] {
  const { isOwner, isAdministrator, isHome, charges, hasOpenTabs, isSettingUp } = viewer;
  const register = t({ message: "Register", context: "point of sale" });
  const sales: Section = { label: register, icon: "store", pages: when(charges, ["/work/$bar/register", register]) };
  const orders: Section = {
    label: t`Orders`,
    icon: "board",
    counts: "orders",
    pages: [
      ["/work/$bar", t`Queue`],
      ["/work/$bar/orders", t`History`],
    ],
  };
  const tabs: Section = {
    label: t({ message: "Tabs", context: "what guests owe" }),
    icon: "receipt",
    counts: "bills",
    pages: when(charges || hasOpenTabs, ["/work/$bar/tabs", t`All tabs`], ["/work/$bar/till", t`Till`]),
  };
  const menu: Section = {
    label: t`Menu`,
    icon: "glass",
    pages: [["/work/$bar/drinks", t`Menu`]],
    unlisted: ["/work/$bar/menu", "/work/$bar/classics"],
  };
  const stockTasks: Path[] = [
    "/work/$bar/stocktake",
    "/work/$bar/shopping",
    "/work/$bar/past-stock",
    "/work/$bar/import/$kind",
  ];
  const stock: Section = {
    label: t`Stock`,
    icon: "stock",
    pages: [
      ["/work/$bar/stock", t`Stock`],
      ["/work/$bar/alerts", t`Alerts`],
    ],
    unlisted: stockTasks,
  };
  const shelf: Section = {
    label: t`Shelf`,
    icon: "stock",
    pages: [["/work/$bar/classics", t`Shelf`]],
    unlisted: [...stockTasks, ...stock.pages.map(([to]) => to)],
  };
  const share: Section = { label: t`Share`, icon: "share", pages: [["/work/$bar/share", t`Share`]] };
  const sections: Section[] = [
    { label: t`Setup`, icon: "check", pages: when(isSettingUp, ["/work/$bar/setup", t`Setup`]) },
    ...(isHome ? [orders, menu, shelf, share, sales, tabs] : [sales, orders, tabs, menu, stock]),
    { label: t`Reports`, icon: "chart", pages: when(isOwner, ["/work/$bar/reports", t`Reports`]) },
    {
      label: t`Settings`,
      icon: "sliders",
      pages: [
        ...when(isOwner, ["/work/$bar/settings", t`Bar settings`]),
        ["/work/$bar/tables", isHome ? t`Guests` : t`Tables`],
        ...when(!isHome, ["/work/$bar/share", t`Share`]),
        ["/work/$bar/staff", t`Staff`],
        ...when(isOwner && charges, ["/work/$bar/tab-settings", t`Tabs and till`]),
        ...when(isOwner, ["/work/$bar/webhooks", t`Webhooks`], ["/work/$bar/keys", t`API keys`]),
        ...when(isOwner, ["/work/$bar/audit", t`Activity log`]),
        ["/notifications/settings", t`Notification settings`],
        ["/cluster", t`Cluster`],
        ...when(isAdministrator, ["/admin", t`Administration`]),
      ],
      unlisted: ["/work/$bar/translations", "/work/$bar/setup"],
    },
  ];
  return sections.filter(({ pages }) => pages.length > 0);
}

/** Returns the path segment after `/work/<bar>/`. */
const pageOf = (path: string) => (path.startsWith("/work/") ? (path.split("/")[3] ?? "") : path);

export function isAt(to: Path, pathname: string): boolean {
  return pageOf(to) === pageOf(pathname);
}
