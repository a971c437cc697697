import { t } from "@lingui/core/macro";
import { lazy, Suspense, useState, type ReactNode } from "react";
import { Button } from "~/components/button";
import { Dialog } from "~/components/dialog";
import { showFailure } from "~/components/staff/failure-toast";
import { FormFooter } from "~/components/staff/form";
import { List } from "~/components/staff/list";
import { Section } from "~/components/staff/section";
import { useUndoToast } from "~/components/staff/undo-toast";
import { useStockLevels } from "~/lib/stock-levels";
import { AssumedName } from "~/features/inventory/stock/links/assumed-names";
import { BottleQuestion, describeAllergenSource } from "./bottle-question";
import { Mentions } from "./mentions";
import { keysOf, useAnswers, usualAnswer, type Item } from "./ranked-api";
import { Duplicate, Review, Sizes, Uncounted, Untracked } from "./suggestions";

const BottleSheet = lazy(() => import("../bottle-sheet"));

interface RankedListProps {
  bar: string;
  items: readonly Item[];
  /** Whether the list is a step of another task, which the host may skip. */
  isStep?: boolean;
  dismiss(keys: readonly string[]): void;
  onClose(): void;
}

/** Returns the heading and the hint for the questions of one type. */
function headingOf(type: Item["type"], items: readonly Item[]): [string, string?] {
  switch (type) {
    case "bottle": {
      const hasUsual = items.some(({ bottle }) => bottle?.asks_label && bottle.typical_allergens !== null);
      const hints = [
        hasUsual && `${describeAllergenSource()} ${t`Tap one to correct it.`}`,
        items.some(({ bottle }) => bottle?.ingredient_id === null) && t`Garnishes join your shopping list.`,
      ];
      return [t`Bottles`, hints.filter(Boolean).join(" ")];
    }
    case "mention":
      return [
        t`Named, but not in the recipe`,
        t`Until you answer, these drinks are not shown as alcohol-free or as fully declared.`,
      ];
    case "unchecked":
      return [t`Not checked`, t`Guests can order drinks with these, but no stock is deducted for them.`];
    case "review":
      return [t`After the update`];
    case "duplicate":
      return [t`Suggested fixes`];
    case "size":
      return [t({ message: "Sizes", context: "Of a drink" })];
    case "uncounted":
    case "untracked":
      return [t`Stock`];
  }
}

/** The server's questions in its order, except that those of a type stay together. Each answer is saved at once. */
export default function RankedList({ bar, items, isStep, dismiss, onClose }: RankedListProps) {
  const [openId, setOpenId] = useState<string | null>(null);
  const levels = useStockLevels(bar).data ?? [];
  const [answers, confirm] = [useAnswers(bar), useUndoToast(bar)];
  const show = (item: Item): ReactNode => {
    const { bottle, mention, review, duplicate, size, ingredients = [] } = item;
    const hiddenCount = isStep ? 0 : item.hidden_count; // A new host has enough to read.
    const key = keysOf(item).join();
    const props = {
      bar,
      decline: <Button look="quiet" onClick={() => dismiss(keysOf(item))}>{t`Leave as is`}</Button>,
    };
    if (bottle)
      return <BottleQuestion key={bottle.ingredient_id ?? bottle.name} {...{ bar, bottle, hiddenCount, dismiss }} />;
    if (mention) return <Mentions key={mention.product_id} bar={bar} question={mention} />;
    if (review) return <Review key={key} {...props} subject={review} />;
    if (duplicate) return <Duplicate key={key} {...props} subject={duplicate} />;
    if (size) return <Sizes key={key} {...props} subject={size} />;
    if (item.type === "uncounted") return <Uncounted key={key} bar={bar} subject={ingredients} />;
    if (item.type === "untracked") return <Untracked key={key} {...props} subject={ingredients} />;
    return levels
      .filter((level) => ingredients.some((row) => row.ingredient_id === level.ingredient_id))
      .map((level) => <AssumedName key={level.ingredient_id} bar={bar} level={level} onOpen={setOpenId} />);
  };
  const usual = items.flatMap(({ bottle }) => (bottle?.is_usual ? usualAnswer(bottle) : []));
  const count = usual.length;
  const acceptAll = async () => confirm(t`Labels saved.`, await answers.save(usual));
  return (
    <Dialog title={isStep ? t`Check allergens` : t`To check`} onClose={onClose}>
      <div className="stack">
        {[...new Set(items.map(({ type }) => type))].map((type) => {
          const [title, hint] = headingOf(type, items);
          return (
            <Section key={type} title={title} hint={hint || false}>
              <List>{items.filter((item) => item.type === type).map(show)}</List>
            </Section>
          );
        })}
        {(count > 0 || isStep) && (
          <FormFooter isPinned>
            {count > 0 && (
              <Button
                look="primary"
                disabled={answers.isPending}
                aria-busy={answers.isPending}
                onClick={() => void acceptAll().catch(showFailure)}
              >
                {t`Accept all usual answers (${count})`}
              </Button>
            )}
            {isStep && <Button onClick={onClose}>{t`Skip for now`}</Button>}
          </FormFooter>
        )}
      </div>
      <Suspense>
        {openId !== null && <BottleSheet bar={bar} ingredientId={openId} onClose={() => setOpenId(null)} />}
      </Suspense>
    </Dialog>
  );
}
