import { nameAllergen } from "~/lib/allergens";
import { joinNames } from "~/lib/lists";
import { t } from "@lingui/core/macro";
import { formatMoney } from "~/lib/money";
import { wordAmount } from "~/lib/recipe-words";
import { nameTag } from "~/lib/tastes";
import type { Product } from "./api";
import { detailsOf } from "./details";
import { nameLine, type Names } from "./typed";

function describeStatus(status: Product["status"]): string {
  const words = { active: t`visible`, hidden: t`hidden`, archived: t`archived` };
  return words[status];
}

/** Formats a recipe as "45 ml Gin, ¾ lime". */
export function describeRecipe(recipe: Product["recipe"], names: Names): string {
  const parts = recipe.map((line) => {
    const { amount, name } = wordAmount({
      ...line,
      kind: line.kind ?? "",
      name: nameLine(line, names) ?? t`new ingredient`,
    });
    return `${amount} ${name}`;
  });
  return joinNames(parts) || t`nothing`;
}

/** Formats a drink's sizes as "Pint £5.80, Half £3.00". Empty if it has none. */
export function describeSizes({ sizes, currency }: Product): string {
  return joinNames(sizes?.options.map((size) => `${size.name} ${formatMoney(size.price_minor, currency)}`) ?? []);
}

/** Describes the drink's value for each given API field, as in "Price: €11.00". */
export function describeDrink(product: Product, fields: readonly string[], names: Names): string[] {
  const { glass, garnish, method } = product;
  const { abv, allergens } = detailsOf(product);
  const tags = product.tags.map(nameTag).join(", ");
  const texts = new Map([
    ["name", t`Name: ${product.name}`],
    ["section", t`Section: ${product.section}`],
    ["price_minor", t`Price: ${formatMoney(product.price_minor, product.currency)}`],
    ["sizes", t`Sizes: ${describeSizes(product) || t`none`}`],
    ["description", t`Description: ${product.description || t`nothing`}`],
    ["glass", t`Glass: ${glass || t`none`}`],
    ["garnish", t`Garnish: ${garnish || t`none`}`],
    ["method", t`Method: ${method || t`not set`}`],
    ["source", `${t`Source:`} ${product.source ?? t`not set`}`],
    ["tags", t`Tags: ${tags || t`none`}`],
    ["photo_credit", `${t`Photo:`} ${product.photo_credit ?? t`not set`}`],
    ["abv_permille", t`ABV: ${abv === "" ? t`not set` : `${abv} %`}`],
    ["allergens", t`Allergens: ${joinNames(allergens.map(nameAllergen)) || t`none`}`],
    ["status", t`Visibility: ${describeStatus(product.status)}`],
    ["recipe", t`Recipe: ${describeRecipe(product.recipe, names)}`],
  ]);
  return fields.flatMap((field) => texts.get(field) ?? []);
}
