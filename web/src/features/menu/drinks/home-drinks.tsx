import { t } from "@lingui/core/macro";
import { ChapterDrink, DrinkChapter } from "~/components/staff/drink-chapter";
import { Disclosure, Hint } from "~/components/staff/section";
import { usePartyMode } from "~/lib/bar";
import { joinNames } from "~/lib/lists";
import { formatPrice } from "~/lib/money";
import { useIsLeftOut } from "~/lib/party-plan";
import { mayChangeDrink } from "~/lib/permissions";
import type { ListedDrink } from "./api";
import { DrinkActions, DrinkNotes, DrinkTick } from "./drink-parts";
import { describeSizes } from "./drink-words";
import styles from "./drinks.module.css";
import { useRecipeSummary } from "./editor-api";
import { groupBySection } from "./order";
import { MenuSwitch } from "./row-controls";
import type { SelectionState } from "./use-selection";

interface HomeDrinksProps {
  bar: string;
  products: readonly ListedDrink[];
  archived: readonly ListedDrink[];
  isOwner: boolean;
  selection: SelectionState;
}

/** A home bar's drinks, laid out like the guests' menu, with one control each. */
export function HomeDrinks({ bar, products, archived, isOwner, selection }: HomeDrinksProps) {
  const isFree = usePartyMode(bar);
  const isLeftOut = useIsLeftOut(bar);
  const summarise = useRecipeSummary(bar);
  const show = (product: ListedDrink) => {
    const { id, name, status, eighty_sixed: isSoldOut } = product;
    const { names, kinds } = summarise(product);
    const price = isFree ? "" : describeSizes(product) || formatPrice(product.price_minor, product.currency);
    const hasSwitch = mayChangeDrink("status", isOwner) && status !== "archived" && !isSoldOut;
    const link = { to: "/work/$bar/drinks/$productId", params: { bar, productId: id } } as const;
    return (
      <ChapterDrink
        key={id}
        testId="bar-drink"
        name={name}
        kinds={kinds}
        photoUrl={product.image?.small}
        isEmpty={isSoldOut || product.report?.makeable === false}
        target={isOwner && !selection.ids && { label: t`Edit ${name}`, link }}
        control={
          selection.ids ? (
            // oxlint-disable-next-line jsx-a11y/label-has-associated-control -- DrinkTick is the checkbox.
            <label className={styles.tickTarget}>
              <DrinkTick product={product} selection={selection} />
            </label>
          ) : hasSwitch ? (
            <MenuSwitch bar={bar} product={product} isLeftOut={isLeftOut(product)} />
          ) : (
            <DrinkActions bar={bar} product={product} isOwner={isOwner} />
          )
        }
      >
        <Hint>{[price, joinNames(names)].filter(Boolean).join(" · ")}</Hint>
        <DrinkNotes bar={bar} product={product} isLeftOut={isLeftOut(product)} />
      </ChapterDrink>
    );
  };
  return (
    <div className="stack" data-work>
      {groupBySection(products).map((section) => (
        <DrinkChapter key={section.key} title={section.name || t`Drinks`}>
          {section.products.map(show)}
        </DrinkChapter>
      ))}
      {archived.length > 0 && !selection.isForParty && (
        <Disclosure title={t`Archived`}>
          <DrinkChapter>{archived.map(show)}</DrinkChapter>
        </Disclosure>
      )}
    </div>
  );
}
