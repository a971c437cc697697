import { memo, type CSSProperties, type ReactNode } from "react";
import type { Drink } from "./api";
import { useNear } from "./use-near";
import { useTurn } from "./use-turn";
import styles from "./menu.module.css";

/** `isNear`: somebody may see it, so it is worth its drawing. */
export type DrawRow = (drink: Drink, isNear: boolean) => ReactNode;

const GROUP_SIZE = 6; // A phone's screen, and whole lines in one or two columns.

const sized = (drinks: readonly Drink[]) => ({ "--drinks": drinks.length }) as CSSProperties;

interface DrinkListProps {
  drinks: readonly Drink[];
  row: DrawRow;
  /** It begins on the first screen. */
  isFirst: boolean;
  label?: string;
  /** When it changes, the list begins with what is in sight again, however much of it was drawn. */
  edition?: string;
}

/**
 * Any number of drinks, for the cost of those in sight.
 *
 * All of them get into the page, for screen readers and the browser's own search: a group when somebody comes
 * near it, or else in its turn. A `ul` can hold no groups, hence the roles.
 */
export function DrinkList({ drinks, row, isFirst, label, edition = "" }: DrinkListProps) {
  return (
    <div role="list" aria-label={label} className={styles.drinks} style={sized(drinks)}>
      {Array.from({ length: Math.ceil(drinks.length / GROUP_SIZE) }, (_, index) => (
        <Group
          key={index === 0 ? 0 : `${index} ${edition}`}
          drinks={drinks}
          start={index * GROUP_SIZE}
          row={row}
          isFirst={isFirst && index === 0}
        />
      ))}
    </div>
  );
}

const Group = memo(function Group({ drinks, start, row, isFirst }: DrinkListProps & { start: number }) {
  const { ref, isNear } = useNear<HTMLDivElement>(isFirst);
  const isDrawn = useTurn(isNear);
  const own = drinks.slice(start, start + GROUP_SIZE);
  return (
    <div ref={ref} className={styles.group} style={sized(own)}>
      {isDrawn && own.map((drink) => row(drink, isNear))}
    </div>
  );
});
