import { MINOR_UNIT_DIGITS } from "~/client/currencies.gen";

/**
 * The countries of currencies that are shared, or whose code has an ambiguous prefix. Every other code starts with its
 * country's code (ISO 4217), so it needs no entry.
 */
const SHARED: Readonly<Record<string, string>> = {
  AUD: "CC CX KI NF NR TV",
  CHF: "LI",
  DKK: "FO GL",
  EUR: "AD AT AX BE BG BL CY DE EE ES FI FR GF GP GR HR IE IT LT LU LV MC ME MF MQ MT NL PM PT RE SI SK SM VA XK YT",
  GBP: "GG IM JE",
  ILS: "PS",
  MAD: "EH",
  NOK: "SJ",
  NZD: "CK NU PN TK",
  USD: "AS BQ EC FM GU IO MH MP PR PW SV TC TL UM VG VI",
  VES: "VE",
  XAF: "CF CG CM GA GQ TD",
  XCD: "AG AI DM GD KN LC MS VC",
  XCG: "CW SX",
  XOF: "BF BJ CI GW ML NE SN TG",
  XPF: "NC PF WF",
};

const CODES = Object.keys(MINOR_UNIT_DIGITS);
const BY_REGION = new Map([
  ...CODES.map((code) => [code.slice(0, 2), code] as const),
  ...Object.entries(SHARED).flatMap(([code, regions]) => regions.split(" ").map((region) => [region, code] as const)),
]);

/** Lists the codes of all supported currencies with labels such as "Euro (EUR)", sorted by label. */
export function listCurrencies(language: string): [code: string, label: string][] {
  const names = new Intl.DisplayNames(language, { type: "currency" });
  const listed = CODES.map((code): [string, string] => [code, `${names.of(code)} (${code})`]);
  return listed.toSorted(([, one], [, other]) => one.localeCompare(other, language));
}

/** Guesses the bar's currency from the device's time zone, or else from its language. */
export function guessCurrency(timezone: string, languages: readonly string[] = navigator.languages): string {
  return BY_REGION.get(guessRegion(timezone, languages) ?? "") ?? "EUR";
}

/** The country where the bar probably is, as two letters (ISO 3166-1). */
export function guessRegion(timezone: string, languages: readonly string[] = navigator.languages): string | undefined {
  const spoken = languages.map(regionOf).filter((region) => region !== undefined);
  // Try the regions of the browser's languages first, which usually avoids checking two hundred countries.
  return [...spoken, ...BY_REGION.keys()].find((region) => hasTimezone(region, timezone)) ?? spoken[0];
}

function regionOf(language: string): string | undefined {
  try {
    return new Intl.Locale(language).maximize().region;
  } catch {
    return undefined; // WebKit passes on a system's `C`, which is no language tag.
  }
}

/** Returns the device's IANA time zone. */
export function deviceTimezone(): string {
  return new Intl.DateTimeFormat().resolvedOptions().timeZone;
}

/** Whether the region uses this time zone. Always false in browsers without `getTimeZones` (Firefox). */
function hasTimezone(region: string, timezone: string): boolean {
  const locale = new Intl.Locale(`und-${region}`) as Intl.Locale & { getTimeZones?: () => string[] | undefined };
  return locale.getTimeZones?.()?.includes(timezone) ?? false;
}
