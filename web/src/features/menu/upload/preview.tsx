import { joinNames } from "~/lib/lists";
import { t } from "@lingui/core/macro";
import { Plural, Trans } from "@lingui/react/macro";
import type { ReactNode } from "react";
import { Button } from "~/components/button";
import { countRows } from "~/lib/imports/corrections";
import { isBlocked } from "~/lib/imports/mapping";
import { FormFooter } from "~/components/staff/form";
import { Disclosure, Figures, Hint } from "~/components/staff/section";
import { Notice } from "~/components/states";
import { describeError } from "~/lib/problem";
import { AlcoholFreeForm } from "./alcohol-free-form";
import type { MenuImport, ReadingOptions } from "./api";
import { Changes } from "./changes";
import { HeldBackDrinks } from "./held-back-drinks";
import { EntryCount } from "~/components/imports/entry-count";
import { FaultsList } from "~/components/imports/faults-list";
import { GuestMenu } from "./guest-menu";
import { codePageOf, nonAsciiSamples, otherNotes } from "./letters";
import { LettersForm } from "./letters-form";
import { LinesTable } from "./lines-table";
import { NameMatches } from "./name-matches";
import { NewIngredients } from "./new-ingredients";
import { SizesForm } from "./sizes-form";

const NAMES_MAX = 100; // The most names that a list shows.
const SOLD_OUT_MAX = 12;
const UNFINISHED_OPEN_MAX = 5; // More would push the menu off the screen.

interface PreviewProps {
  bar: string;
  preview: MenuImport;
  options: ReadingOptions;
  /** Whether the file is being parsed again, which makes this preview outdated. */
  isReading: boolean;
  isCommitting: boolean;
  error: unknown;
  onReadAgain(options: ReadingOptions): void;
  /** Undefined after the file could not be read with `options`. */
  onCommit: (() => void) | undefined;
  onDiscard(): void;
  /** Shown above the questions. */
  children?: ReactNode;
}

/** Previews an import: its changes and parsed recipes, or the rows with errors. */
export function Preview({
  bar,
  preview,
  options,
  isReading,
  isCommitting,
  error,
  onReadAgain,
  onCommit,
  onDiscard,
  children,
}: PreviewProps) {
  const { summary, errors, lines, left_out: leftOut, products_left_out: productsLeftOut } = preview;
  const { incomplete, matches, unfinished, sold_out: soldOut, maybe_alcohol_free: softDrinks } = preview;
  const isSound = summary.errors === 0;
  const isHeldBack = summary.products === 0 && summary.errors === 1 && incomplete.length > 0;
  const codePage = codePageOf(preview);
  const names = nonAsciiSamples(preview);
  const { new_ingredients: newIngredients, without_price: withoutPrice } = preview;
  const soldOutNames = soldOut.map(({ product, missing }) => `${product} (${joinNames(missing)})`);
  const read = lines.filter(({ quantity }) => quantity !== null);
  const namelessRows = preview.mapping ? countRows(leftOut.filter(({ item }) => item === null)) : 0;
  const unchanged = preview.changes.filter(({ change }) => change === "unchanged").length;
  const faultyRows = countRows(errors);
  return (
    <div className="stack" data-testid="import-preview">
      {preview.entries && <EntryCount entries={preview.entries} notes={otherNotes(preview)} of="drinks" />}
      <Figures
        figures={[
          [t`New`, summary.products_created],
          [t`Updated`, summary.products_updated - unchanged],
          ...(preview.photos.length > 0 ? [[t`Photos`, preview.photos.length] satisfies [string, number]] : []),
        ]}
      />
      {children}
      <NameMatches isMenu bar={bar} matches={matches} isBusy={isReading} onChange={() => onReadAgain(options)} />
      <HeldBackDrinks {...{ preview, options, isReading, onReadAgain }} />
      <AlcoholFreeForm
        drinks={softDrinks}
        isConfirmed={options.isAlcoholFree}
        isBusy={isReading}
        onChange={(isAlcoholFree) => onReadAgain({ ...options, isAlcoholFree })}
      />
      {codePage !== null && names.length > 0 && (
        <LettersForm
          codePage={codePage}
          names={names}
          onChoose={(chosen) => onReadAgain({ ...options, codePage: chosen })}
        />
      )}
      {preview.unsized.length > 0 && (
        <SizesForm
          unsized={preview.unsized}
          sizes={options.sizes}
          onSubmit={(sizes) => onReadAgain({ ...options, sizes })}
        />
      )}
      {!isSound && !isHeldBack && (
        <>
          <Notice tone="bad">
            <p>
              <strong>
                {summary.errors > errors.length ? (
                  t`At least ${faultyRows} rows have errors.`
                ) : (
                  <Plural value={countRows(errors)} one="One row has errors." other="# rows have errors." />
                )}
              </strong>{" "}
              {preview.mapping
                ? t`Correct them here, or skip those drinks.`
                : t`Correct the file and upload it again, or skip those drinks.`}
            </p>
          </Notice>
          <FaultsList caption={t`Rows with errors`} faults={errors} testId="import-errors" />
        </>
      )}
      {leftOut.some(({ column }) => column !== "recipe") && (
        <Disclosure
          title={t`Skipped because of errors (${productsLeftOut.length + namelessRows})`}
          data-testid="import-left-out"
        >
          <p>{joinNames(productsLeftOut)}</p>
          <FaultsList caption={t`Skipped rows`} faults={leftOut} testId="import-left-out-rows" />
        </Disclosure>
      )}
      {isSound && withoutPrice.length > 0 && (
        <Notice tone="accent">
          <p data-testid="import-without-price">
            <Trans>
              <strong>
                <Plural value={withoutPrice.length} one="One drink has no price" other="# drinks have no price" />
              </strong>{" "}
              and will stay hidden until you set one under Drinks: {joinNames(withoutPrice, NAMES_MAX)}.
            </Trans>
          </p>
        </Notice>
      )}
      {unfinished.length > 0 && (
        <Disclosure
          title={t`Recipes to finish (${unfinished.length})`}
          open={unfinished.length <= UNFINISHED_OPEN_MAX}
          data-testid="import-unfinished"
        >
          <p>{t`These lines are kept as written, and use no stock until you finish them in the drink’s recipe.`}</p>
          {unfinished.slice(0, NAMES_MAX).map(({ product, lines: written }) => (
            <p key={product}>
              <strong>{product}</strong>
              <Hint>{written.join(" · ")}</Hint>
            </p>
          ))}
        </Disclosure>
      )}
      {preview.menu && <GuestMenu menu={preview.menu} changes={preview.changes} />}
      <NewIngredients bar={bar} names={newIngredients} onChange={() => onReadAgain(options)} />
      <LinesTable title={t`Amounts to check`} lines={read.filter(({ notes }) => notes.length > 0)} />
      <LinesTable title={t`All imported amounts`} lines={read} />
      <Changes changes={preview.changes} />
      {isSound && soldOut.length > 0 && (
        <Notice tone="warn">
          <p data-testid="import-sold-out">
            {t`These drinks will show as sold out until you add stock: ${joinNames(soldOutNames, SOLD_OUT_MAX)}`}
          </p>
        </Notice>
      )}
      {isBlocked(preview.mapping) && <Hint>{t`Answer the questions about your file first.`}</Hint>}
      <FormFooter isPinned={isSound && !isBlocked(preview.mapping)}>
        {error !== null && <Notice tone="bad">{describeError(error)}</Notice>}
        {isSound && onCommit && (
          <Button look="primary" disabled={isCommitting || isReading || isBlocked(preview.mapping)} onClick={onCommit}>
            {isCommitting ? t`Publishing…` : isReading ? t`Reading file…` : t`Publish menu`}
          </Button>
        )}
        {!isSound && !isHeldBack && !options.leavesOutFaulty && (
          <Button onClick={() => onReadAgain({ ...options, leavesOutFaulty: true })}>
            {t`Skip drinks with errors`}
          </Button>
        )}
        <Button onClick={onDiscard} disabled={isCommitting}>
          {t`Choose another file`}
        </Button>
      </FormFooter>
    </div>
  );
}
