import { t } from "@lingui/core/macro";
import { Fragment, useState } from "react";
import type {
  DrinkRowsAnswer,
  PreviewedDrinkAnswer,
  PreviewedMenuAnswer,
  ProductChangeAnswer,
} from "~/client/types.gen";
import { Button } from "~/components/button";
import { useRowEditing } from "~/components/imports/row-editor";
import { Check } from "~/components/staff/form";
import { List, ListRow } from "~/components/staff/list";
import { Hint } from "~/components/staff/section";
import { Pill } from "~/components/states";
import { describeContents } from "~/lib/label";
import { joinNames } from "~/lib/lists";
import { formatMoney, formatPrice } from "~/lib/money";

const PAGE_SIZE = 100; // Laying out more drinks at once is slow on a phone.

function describeDrink({ description, ingredients, options, label }: PreviewedDrinkAnswer, currency: string) {
  const groups = [...new Set(options.map(({ group }) => group))].map((group) => {
    const names = options
      .filter((option) => option.group === group)
      .map(({ name, price_minor: extra }) =>
        extra === 0 ? name : `${name} (${extra > 0 ? "+" : ""}${formatMoney(extra, currency)})`,
      );
    return `${group}: ${joinNames(names)}`;
  });
  return [description, joinNames(ingredients), ...groups, describeContents(label)]
    .filter(Boolean)
    .map((line, at) => <Hint key={at}>{line}</Hint>);
}

interface GuestMenuProps {
  menu: PreviewedMenuAnswer;
  changes: readonly ProductChangeAnswer[];
}

/** The menu as guests will get it. A drink that comes from a table opens its rows for correction. */
export function GuestMenu({ menu, changes }: GuestMenuProps) {
  const [limit, setLimit] = useState(PAGE_SIZE);
  const { mapping, editTarget } = useRowEditing();
  const [isWhole, setIsWhole] = useState(false);
  const kept = new Set(changes.filter(({ change }) => change === "not_in_file").map(({ product }) => product));
  const { currency, sections, hidden } = menu;
  const all = [...sections.flatMap(({ products }) => products), ...hidden].filter(
    ({ name }) => isWhole || !kept.has(name),
  );
  if (all.length === 0) return null;
  const shown = new Set(all.slice(0, limit));
  const isShown = (drink: DrinkRowsAnswer) => shown.has(drink);
  return (
    <section className="stack" data-testid="import-menu">
      <div>
        <h3>{t`Your menu as guests will see it`}</h3>
        {mapping && <Hint>{t`Select a drink from the file to correct it.`}</Hint>}
      </div>
      {kept.size > 0 && (
        <Check
          checked={isWhole}
          onChange={() => setIsWhole(!isWhole)}
        >{t`Also show drinks that are not in the file`}</Check>
      )}
      {sections
        .filter(({ products }) => products.some(isShown))
        .map(({ name, products }) => (
          <Fragment key={name}>
            <h4>{name}</h4>
            <List>
              {products.filter(isShown).map((drink) => (
                <ListRow
                  key={drink.name}
                  title={drink.name}
                  badge={!drink.available && <Pill tone="plain">{t`Sold out`}</Pill>}
                  detail={describeDrink(drink, currency)}
                  end={<span className="number">{formatPrice(drink.price_minor, currency)}</span>}
                  target={editTarget(drink.rows, drink.name)}
                />
              ))}
            </List>
          </Fragment>
        ))}
      {hidden.some(isShown) && <h3>{t`Hidden from guests`}</h3>}
      <List>
        {hidden.filter(isShown).map((drink) => (
          <ListRow key={drink.name} title={drink.name} target={editTarget(drink.rows, drink.name)} />
        ))}
      </List>
      {all.length > limit && <Button onClick={() => setLimit(limit + PAGE_SIZE)}>{t`Show more`}</Button>}
    </section>
  );
}
