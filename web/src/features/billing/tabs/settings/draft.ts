import type { TabSettingsAnswer, TabSettingsRequest } from "~/client/types.gen";
import { moneyForField } from "~/lib/money";
import { parseDecimal, parseMoney, RATE_DIGITS } from "../amounts";

/** The settings with their numbers as they are typed. */
export type Draft = ReturnType<typeof draftOf>;

export interface DraftProps {
  bar: string;
  currency: string;
  draft: Draft;
  onChange(change: Partial<Draft>): void;
  /** What the bar has refused about the field at that pointer. */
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
      // By its place, so that it follows a class that gets another name. -1: none.
      classIndex: settings.tax_classes.findIndex((one) => one.name === tax_class),
      price: moneyForField(price_minor, currency),
    })),
  };
}

/** Of a draft whose fields have let it through. */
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
