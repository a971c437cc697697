import { t } from "@lingui/core/macro";
import { Button } from "~/components/button";
import { showFailure } from "~/components/staff/failure-toast";
import { List, ListRow } from "~/components/staff/list";
import { Section } from "~/components/staff/section";
import { useUndoToast } from "~/components/staff/undo-toast";
import { useIsOwner } from "~/lib/session";
import { describeUse, useAddToShelf } from "~/lib/shelf-additions";
import { isToBuy, type Level } from "~/lib/stock-levels";
import { MissingCountsAs } from "./missing-counts-as";

interface AssumedNameProps {
  bar: string;
  level: Level;
  onOpen(ingredientId: string): void;
}

/** An ingredient that recipes name and the bar has never had, with an owner's ways to settle it. */
export function AssumedName({ bar, level, onOpen }: AssumedNameProps) {
  const { ingredient_id, name } = level;
  const [isOwner, add, confirm] = [useIsOwner(bar), useAddToShelf(bar), useUndoToast(bar)];
  // The row is gone by the time the shelf has reloaded, so the callbacks of `mutate` would not run.
  const answer = (mode: "counted" | "to_buy") =>
    void add
      .mutateAsync({ items: [{ ingredient_id }], mode })
      .then(({ text, undo }) => confirm(text, undo), showFailure);
  return (
    <ListRow
      title={name}
      detail={describeUse(level)}
      end={
        isOwner && <MissingCountsAs bar={bar} asked={{ id: name, name, ingredientId: ingredient_id }} look="quiet" />
      }
      target={{ onAction: () => onOpen(ingredient_id) }}
    >
      {isOwner && (
        <div role="group" aria-label={t`Do you have ${name}?`} className="cluster">
          <Button disabled={add.isPending} onClick={() => answer("counted")}>{t`Have it`}</Button>
          {!isToBuy(level) && (
            <Button disabled={add.isPending} onClick={() => answer("to_buy")}>{t`Need to buy`}</Button>
          )}
        </div>
      )}
    </ListRow>
  );
}

/** Lists the names that keep drinks off sale, starting with those on the shopping list. */
export function MissingNames({ levels, ...props }: Omit<AssumedNameProps, "level"> & { levels: readonly Level[] }) {
  const section = (title: string, listed: readonly Level[]) =>
    listed.length > 0 && (
      <Section title={title}>
        <List>
          {listed.map((level) => (
            <AssumedName key={level.ingredient_id} {...props} level={level} />
          ))}
        </List>
      </Section>
    );
  const unlisted = levels.filter((level) => !isToBuy(level));
  return (
    <>
      {section(t`To buy`, levels.filter(isToBuy))}
      {section(t`Missing`, unlisted)}
    </>
  );
}
