import { t } from "@lingui/core/macro";
import { formatLocale } from "~/lib/language";
import type { Draft } from "./draft";

interface Preset {
  country: string;
  region?: string;
  currency: string;
  /** The percentage of each tax, by name, on a cocktail served at the bar. If empty, the owner must enter it. */
  usual: Record<string, string>;
  reduced?: Record<string, string>;
  isAdded?: boolean;
  cashStep?: string;
}

/**
 * Tax presets that prefill the form for the owner to check. Nothing is charged directly from this table.
 *
 * The rates are from 2025. For current ones, see the European Commission's "Taxes in Europe" database, HMRC, the Swiss
 * ESTV, the Canada Revenue Agency, Revenu Québec, the ATO and New Zealand's IRD. Spain and Italy tax bar service as
 * catering. In the US the rate depends on the town.
 */
export const PRESETS: readonly Preset[] = [
  { country: "AT", currency: "EUR", usual: { "USt.": "20" }, reduced: { "USt.": "10" } },
  { country: "BE", currency: "EUR", usual: { "BTW/TVA": "21" }, reduced: { "BTW/TVA": "12" }, cashStep: "0.05" },
  { country: "DE", currency: "EUR", usual: { "MwSt.": "19" }, reduced: { "MwSt.": "7" } },
  { country: "ES", currency: "EUR", usual: { IVA: "10" } },
  { country: "FR", currency: "EUR", usual: { TVA: "20" }, reduced: { TVA: "10" } },
  { country: "IE", currency: "EUR", usual: { VAT: "23" } },
  { country: "IT", currency: "EUR", usual: { IVA: "10" } },
  { country: "NL", currency: "EUR", usual: { BTW: "21" }, reduced: { BTW: "9" } },
  { country: "CH", currency: "CHF", usual: { MWST: "8.1" }, cashStep: "0.05" },
  { country: "GB", currency: "GBP", usual: { VAT: "20" } },
  { country: "US", currency: "USD", usual: { "Sales tax": "" }, isAdded: true },
  { country: "CA", region: "Alberta", currency: "CAD", usual: { GST: "5" }, isAdded: true, cashStep: "0.05" },
  { country: "CA", region: "Ontario", currency: "CAD", usual: { HST: "13" }, isAdded: true, cashStep: "0.05" },
  {
    country: "CA",
    region: "Québec",
    currency: "CAD",
    usual: { TPS: "5", TVQ: "9.975" },
    isAdded: true,
    cashStep: "0.05",
  },
  { country: "AU", currency: "AUD", usual: { GST: "10" }, cashStep: "0.05" },
  { country: "NZ", currency: "NZD", usual: { GST: "15" }, cashStep: "0.10" },
];

export function namePreset({ country, region }: Preset): string {
  return region ?? new Intl.DisplayNames(formatLocale(), { type: "region" }).of(country) ?? country;
}

export function createClass(name: string, rates: Record<string, string>): Draft["classes"][number] {
  return {
    name,
    sections: [],
    product_ids: [],
    taxes: Object.entries(rates).map(([tax, rate]) => ({ name: tax, rate })),
  };
}

export function applyPreset(draft: Draft, { country, usual, reduced, isAdded, cashStep }: Preset): Partial<Draft> {
  return {
    seller: { ...draft.seller, country },
    prices_include_tax: !isAdded,
    cashStep: cashStep ?? "0.01",
    classes: [createClass(t`Standard rate`, usual), ...(reduced ? [createClass(t`Reduced rate`, reduced)] : [])],
  };
}
