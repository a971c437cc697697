import { formatter } from "@lingui/format-po";
import type { LinguiConfig } from "@lingui/conf";
import { createSwcExtractor } from "@lingui/native-tools";
import { LANGUAGES } from "./src/client/languages.gen";

const inSource = (files: string) => `<rootDir>/src/${files}`;

/** What a guest needs to look at the menu. Its words are loaded before the first page is drawn. */
const FIRST = [
  "app/!(require-session).{ts,tsx}", // Not the folder: what is excluded below would be all pages.
  "app/routes/{home,menu}-route.tsx",
  "components/!(amount-check|copy-button|kind-choice).{ts,tsx}",
  "lib/!(order-status|quantity|sales-figures|stock-doubts|stock-levels|substitutions).ts",
  "features/menu/guest-menu/**",
  "features/{notifications/inbox/bell,orders/ordering/cart-bar}.tsx",
].map(inSource);

/** What ordering and one's own orders need, on the guest's side and behind the bar. */
const ORDER = [
  "app/require-session.tsx",
  "app/routes/{cart,notifications,orders,short-link}-route.tsx",
  "features/notifications/inbox/!(bell).{ts,tsx}",
  "features/orders/ordering/!(cart-bar).{ts,tsx}",
  "features/billing/tabs/ordering-hints.tsx",
  "lib/{order-status,quantity,stock-levels,substitutions}.ts",
].map(inSource);

const TESTS = "**/*.test.{ts,tsx}";

export default {
  sourceLocale: "en",
  // `en-XB` is no language: longer words with marks, which show what was not translated.
  locales: [...LANGUAGES, "en-XB"],
  pseudoLocale: "en-XB",
  catalogs: [
    { path: "<rootDir>/src/locales/{locale}/first", include: FIRST, exclude: [TESTS] },
    { path: "<rootDir>/src/locales/{locale}/order", include: ORDER, exclude: [TESTS] },
    { path: "<rootDir>/src/locales/{locale}/rest", include: [inSource("")], exclude: [...FIRST, ...ORDER, TESTS] },
  ],
  // All of the page is drawn anew when the language changes, so nothing has to listen for it.
  runtimeConfigModule: { Trans: ["~/components/translated", "Translated"] },
  extractors: [createSwcExtractor()], // Several times faster than the default, Babel.
  format: formatter({ lineNumbers: false }),
  orderBy: "origin",
} satisfies LinguiConfig;
