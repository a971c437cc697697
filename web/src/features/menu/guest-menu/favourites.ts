import { t } from "@lingui/core/macro";
import { useQuery } from "@tanstack/react-query";
import { useMemo } from "react";
import { onHandover } from "~/lib/account-store";
import { listFavourites } from "~/lib/first-calls";
import { unwrap } from "~/lib/api";
import { currentLanguage } from "~/lib/language";
import { useAccount } from "~/lib/session";
import { readStored, writeStored } from "~/lib/storage";
import { createStore, useStore } from "~/lib/store";
import type { Sections } from "./search";

/** Favourite drinks are stored in the account, or on this device while the guest is signed out. */

const STORED_AS = "favourites";
const KEPT_MAX = 200; // This matches the limit for an account.
export const FAVOURITES = ["favourites"] as const;

function parse(value: unknown): readonly string[] | null {
  return Array.isArray(value) && value.every((id) => typeof id === "string") ? value : null;
}

/** The product ids of favourites that are stored only on this device, newest first. */
export const keptFavourites = createStore<readonly string[]>(readStored(STORED_AS, parse) ?? []);
keptFavourites.subscribe(() => {
  const ids = keptFavourites.get();
  writeStored(STORED_AS, ids.length === 0 ? null : ids);
});
onHandover(() => keptFavourites.set([]));

/** Adds or removes a favourite on this device. */
export function keepFavourite(id: string, isFavourite: boolean): void {
  const others = keptFavourites.get().filter((one) => one !== id);
  keptFavourites.set(isFavourite ? [id, ...others].slice(0, KEPT_MAX) : others);
}

const NONE: readonly string[] = [];

function useOfAccount(): readonly string[] {
  const account = useAccount();
  const { data } = useQuery({
    queryKey: FAVOURITES,
    queryFn: async () => (await unwrap(listFavourites({}))).items.map(({ product_id: id }) => id),
    enabled: account !== null,
    staleTime: 60_000,
  });
  return account === null ? NONE : (data ?? NONE);
}

/** Ids of the favourites, the newest first. */
export function useFavourites(): ReadonlySet<string> {
  const [here, ofAccount] = [useStore(keptFavourites), useOfAccount()];
  return useMemo(() => new Set([...here, ...ofAccount]), [here, ofAccount]);
}

/** Returns the menu's sections, preceded by a section of favourites in menu order if there are any. */
export function useFavouritesFirst(sections: Sections): Sections {
  const favourites = useFavourites();
  return useMemo(() => {
    const products = sections.flatMap((section) => section.products).filter(({ id }) => favourites.has(id));
    if (products.length === 0) return sections;
    const name = t`Your favourites`;
    return [{ name, translations: [{ locale: currentLanguage(), name }], products }, ...sections];
  }, [sections, favourites]);
}
