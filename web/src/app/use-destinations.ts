import { useMatchRoute } from "@tanstack/react-router";
import { destinationsOf, type Destination } from "~/app/destinations";
import { useAccount } from "~/lib/session";
import { useStore } from "~/lib/store";
import { lastMenu } from "~/lib/visit";

/** Returns the main navigation links. Staff pages get none, because they have their own navigation. */
export function useDestinations(): Destination[] {
  const account = useAccount();
  const bar = useStore(lastMenu);
  const match = useMatchRoute()({ to: "/work/$bar", fuzzy: true });
  return match !== false && account?.role === "merchant" ? [] : destinationsOf(account, bar);
}
