import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { getMenu, listTranslations, putBarPicture, removeBarPicture, translateMenu } from "~/client/sdk.gen";
import type { BarAnswer, TranslatedTextAnswer } from "~/client/types.gen";
import { unwrap } from "~/lib/api";
import { photoUpload } from "~/lib/photo";
import { applyNames, type Names } from "./translations";

export type Bar = BarAnswer;
export type PictureRole = "logo" | "photograph";
export type TranslatedText = TranslatedTextAnswer;

/** Loads the bar's menu as guests see it. No event refreshes it, so every page reads it again. */
export function useGuestMenu(bar: string) {
  return useQuery({
    queryKey: ["settings", bar, "menu"],
    queryFn: () => unwrap(getMenu({ path: { bar } })),
    staleTime: 0,
  });
}

/** Sets one of the bar's pictures from a file, or removes it if the file is null. */
export function useChangeBarPicture(bar: string, role: PictureRole) {
  const queryClient = useQueryClient();
  return useMutation({
    mutationFn: async (file: File | null) => {
      const path = { bar, role };
      return unwrap(file === null ? removeBarPicture({ path }) : putBarPicture({ path, ...(await photoUpload(file)) }));
    },
    onSuccess: (changed) => {
      queryClient.setQueryData(["bar", bar], changed);
      void queryClient.invalidateQueries({ queryKey: ["menu"] });
    },
  });
}

const translationsKey = (bar: string) => ["settings", bar, "translations"];

export function useTranslations(bar: string) {
  return useQuery({
    queryKey: translationsKey(bar),
    queryFn: async () => (await unwrap(listTranslations({ path: { bar } }))).items,
  });
}

/** Saves the typed translations for one language, and keeps concurrent changes by others. */
export function useSaveTranslations(bar: string) {
  const queryClient = useQueryClient();
  return useMutation({
    mutationFn: async ({ locale, names }: { locale: string; names: Names }) => {
      const query = { consistency: "linearizable" } as const; // The API replaces all translations at once.
      const { items } = await unwrap(listTranslations({ path: { bar }, query }));
      return unwrap(translateMenu({ path: { bar }, body: { items: applyNames(items, locale, names) } }));
    },
    onSuccess: ({ items }) => {
      queryClient.setQueryData(translationsKey(bar), items);
      void queryClient.invalidateQueries({ queryKey: ["menu"] });
    },
  });
}
