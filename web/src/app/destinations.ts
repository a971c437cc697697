import { t } from "@lingui/core/macro";
import type { LinkProps } from "@tanstack/react-router";
import type { IconName } from "~/components/icon";
import type { Account } from "~/lib/account-store";

export interface Destination {
  label: string;
  icon: IconName;
  link: Pick<LinkProps, "to" | "params" | "search" | "activeOptions">;
}

/** Returns the navigation links for the header and the bottom bar. `bar` is the bar whose menu was opened last. */
export function destinationsOf(account: Account | null, bar: string | null): Destination[] {
  const link: Destination["link"] = bar === null ? { to: "/" } : { to: "/bars/$bar", params: { bar } };
  const menu: Destination = { label: t`Menu`, icon: "glass", link };
  if (account === null) return [menu, { label: t`Sign in`, icon: "person", link: { to: "/sign-in" } }];
  const profile: Destination = { label: t`Profile`, icon: "person", link: { to: "/profile" } };
  const orders: Destination = { label: t`Orders`, icon: "receipt", link: { to: "/orders" } };
  const work: Destination = { label: t`My bar`, icon: "store", link: { to: "/work" } };
  return account.role === "merchant" ? [menu, orders, work, profile] : [menu, orders, profile];
}
