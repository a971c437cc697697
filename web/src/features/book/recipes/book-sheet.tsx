import { plural, t } from "@lingui/core/macro";
import { use, useMemo, type ComponentType } from "react";
import type { ShelfAnswer } from "~/client/types.gen";
import { ButtonLink } from "~/components/button";
import { Dialog } from "~/components/dialog";
import type { LoadedRecipe } from "~/components/staff/recipe-card";
import { Hint } from "~/components/staff/section";
import { useRecipeUnit } from "~/lib/recipe-unit";
import { mostUsedUnit } from "~/lib/recipe-words";
import { useIsOwner } from "~/lib/session";
import { barTimeFormat } from "~/lib/time";
import { useBookProduct, useMadeDrinks, useNotes } from "./book-api";
import type { BookEntry } from "./book-entries";
import { NoteField, RatingField } from "./book-notes";
import styles from "./book.module.css";
import { ClassicRecipe } from "./classic-recipe";
import { MissingCountsAs } from "~/features/inventory/stock/links/missing-counts-as";
import { IsCheckingLabels } from "~/features/shelf/bottles/to-check/to-check";
import { sourceParts } from "./source-links";
import type { OpenBook } from "./use-book-entries";

/** The recipe of one of the bar's drinks, with its Pour button. */
export type PourSheet = ComponentType<{ bar: string; productId: string; loaded: LoadedRecipe; onClose(): void }>;

const formatDate = barTimeFormat({ dateStyle: "medium" });

interface BookSheetProps {
  bar: string;
  /** The id of a product or a classic. A classic that joins the menu stays open, as that product. */
  id: string;
  open: OpenBook;
  shelf: ShelfAnswer | null;
  PourSheet: PourSheet;
  onClose(): void;
}

/** One recipe of the book, with the host's own record of it. */
export function BookSheet(props: BookSheetProps) {
  const { bar, id, open, shelf, onClose } = props;
  const { contents } = open.book;
  const usualUnit = mostUsedUnit(contents.unit_counts);
  const unit = useRecipeUnit({ usualUnit });
  const ownId = contents.drinks.find((drink) => drink.classic === id)?.id ?? id;
  const entry = open.entries.find((found) => found.id === ownId);
  // A classic that has joined the menu gets a new dialog, which would cover the questions about its labels.
  if (use(IsCheckingLabels)) return null;
  if (entry?.isOwn) return <OwnRecipe {...props} entry={entry} />;
  const classic = shelf?.classics.find((found) => found.id === id);
  if (classic === undefined) return null;
  return (
    <Dialog title={classic.name} hasHiddenTitle onClose={onClose}>
      <ClassicRecipe bar={bar} classic={classic} unit={unit}>
        <HostRecord bar={bar} list="classics" id={id} productId={classic.product_id} />
      </ClassicRecipe>
    </Dialog>
  );
}

function OwnRecipe({ bar, entry, open, PourSheet, onClose }: BookSheetProps & { entry: BookEntry }) {
  const { id } = entry;
  const query = useBookProduct(bar, id);
  const { data: product } = query;
  const isOwner = useIsOwner(bar);
  const { bottleNames, book } = open;
  const recipes = useMemo(
    () =>
      product && {
        products: new Map([[product.id, product]]),
        names: bottleNames,
        usualUnit: mostUsedUnit(book.contents.unit_counts),
      },
    [product, bottleNames, book],
  );
  // A line shows the bottle that is poured next, which may hold too little and need not be the first.
  const lacked = new Map(
    product?.recipe.flatMap((line) => {
      const nextId = line.next_ingredient_id ?? line.ingredient_id;
      const asked = entry.missing.find((missing) => (line.kind ?? bottleNames.get(nextId)) === missing.id);
      return asked === undefined || line.optional ? [] : [[nextId, asked] as const];
    }),
  );
  const loaded: LoadedRecipe = {
    recipes: { ...query, data: recipes },
    names: open.names,
    missingIds: [...lacked.keys()],
    showMissing: (ingredientId) => {
      const asked = lacked.get(ingredientId);
      return asked && { name: asked.name, action: <MissingCountsAs bar={bar} asked={asked} /> };
    },
    nameLine: (index) => entry.standIns?.get(product?.recipe[index]?.kind ?? ""),
    details: product && (
      <>
        {product.description !== "" && <p className={styles.text}>{product.description}</p>}
        <div>
          <Credit label={t`Source:`} text={product.source} />
          {product.image !== null && <Credit label={t`Photo:`} text={product.photo_credit} />}
        </div>
        <HostRecord bar={bar} list="products" id={id} productId={id} />
        {isOwner && (
          <ButtonLink
            look="quiet"
            to="/work/$bar/drinks/$productId"
            params={{ bar, productId: id }}
            state={{ isFromBook: true }}
          >
            {t`Edit drink`}
          </ButtonLink>
        )}
      </>
    ),
  };
  return <PourSheet bar={bar} productId={id} loaded={loaded} onClose={onClose} />;
}

function Credit({ label, text }: { label: string; text: string | undefined }) {
  if (text === undefined) return null;
  return (
    <p className={styles.text}>
      {label}{" "}
      {sourceParts(text).map(({ text: shown, href }, at) =>
        href === undefined ? (
          <bdi key={at}>{shown}</bdi>
        ) : (
          <a key={at} href={href} target="_blank" rel="noopener noreferrer">
            {shown}
          </a>
        ),
      )}
    </p>
  );
}

interface HostRecordProps {
  bar: string;
  list: "products" | "classics";
  id: string;
  /** A classic has one if the bar has archived it. */
  productId: string | null;
}

/** An owner's rating and note, and how often the drink was made. */
function HostRecord({ bar, list, id, productId }: HostRecordProps) {
  const [notes, { made }] = [useNotes(bar), useMadeDrinks(bar)];
  if (notes === undefined) return null;
  const subject = productId === null ? { bar, list, id } : ({ bar, list: "products", id: productId } as const);
  const { rating = 0, note = "" } = notes.get(subject.id) ?? {};
  const history = made?.get(productId ?? "");
  return (
    <div className={styles.record}>
      <RatingField {...subject} rating={rating} />
      {made !== undefined && <Hint>{history ? describeMade(history.count, history.last_at) : t`Never made`}</Hint>}
      <NoteField key={subject.id} {...subject} label={t`Private note`} note={note} />
    </div>
  );
}

function describeMade(count: number, lastAt: string): string {
  const date = formatDate(lastAt);
  return plural(count, { one: `Made once, on ${date}`, other: `Made # times, last on ${date}` });
}
