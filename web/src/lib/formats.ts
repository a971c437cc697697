import { formatLocale } from "~/lib/language";

/** Returns a getter for an `Intl` formatter in the current locale. Each formatter is created on first use. */
export function localized<T>(create: (locale: string) => T): () => T {
  const formats = new Map<string, T>();
  return () => {
    const locale = formatLocale();
    let format = formats.get(locale);
    if (format === undefined) {
      format = create(locale);
      formats.set(locale, format);
    }
    return format;
  };
}
