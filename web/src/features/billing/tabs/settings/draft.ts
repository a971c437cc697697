import type { TabSettingsAnswer, TabSettingsRequest } from "~/client/types.gen";
import { moneyForField } from "~/lib/money";
import { parseDecimal, parseMoney, RATE_DIGITS } from "../amounts";

/** The state of the settings form, with numbers as the typed text. */
export type Draft = ReturnType<typeof draftOf>;

export interface DraftProps {
  bar: string;
  currency: string;
  draft: Draft;
  onChange(change: Partial<Draft>): void;
  /** Returns the server's validation error for the field at this JSON pointer. */
  faultAt(pointer: string): string | undefined;
}

export function draftOf(settings: TabSettingsAnswer, currency: string) {
  const { is_on, prices_include_tax, shares_by_table, seller, iban, upi_id } = settings;
  return {
    is_on,
    prices_include_tax,
    shares_by_table,
    seller,
    iban,
    upi_id,
    cashStep: moneyForField(settings.cash_step_minor, currency),
    tips: settings.tip_percents.join(", "),
    classes: settings.tax_classes.map(({ name, sections, product_ids, taxes }) => ({
      name,
      sections,
      product_ids,
      taxes: taxes.map((tax) => ({ name: tax.name, rate: String(tax.rate_ppm / 10 ** RATE_DIGITS) })),
    })),
    deposits: settings.deposits.map(({ name, sections, product_ids, tax_class, price_minor }) => ({
      name,
      sections,
      product_ids,
      // An index, so that the reference survives renaming the tax class. -1 means none.
      classIndex: settings.tax_classes.findIndex((one) => one.name === tax_class),
      price: moneyForField(price_minor, currency),
    })),
  };
}

/** Converts a draft that has passed field validation into the API request. */
export function requestOf({ cashStep, tips, classes, deposits, ...rest }: Draft, currency: string): TabSettingsRequest {
  return {
    ...rest,
    cash_step_minor: parseMoney(cashStep, currency) || 1,
    tip_percents: (tips.match(/\d+/g) ?? []).map(Number),
    tax_classes: classes.map(({ name, sections, product_ids, taxes }) => ({
      name,
      sections,
      product_ids,
      taxes: taxes.map((tax) => ({ name: tax.name, rate_ppm: parseDecimal(tax.rate, RATE_DIGITS) ?? 0 })),
    })),
    deposits: deposits.map(({ name, sections, product_ids, classIndex, price }) => ({
      name,
      sections,
      product_ids,
      tax_class: classes[classIndex]?.name ?? null,
      price_minor: parseMoney(price, currency) ?? 0,
    })),
  };
}
