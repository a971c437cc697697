import type { ReactNode } from "react";
import { I18nProvider } from "react-aria-components/I18nProvider";
import { formatLocale } from "~/lib/language";

/** Makes React Aria use the page's language instead of the browser's. It wraps each component separately, because the
 * first view does not load React Aria. */
export function AriaLocale({ children }: { children: ReactNode }) {
  return <I18nProvider locale={formatLocale()}>{children}</I18nProvider>;
}
