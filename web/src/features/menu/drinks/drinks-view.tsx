import { t } from "@lingui/core/macro";
import type { ReactNode } from "react";
import type { UnlockAnswer } from "~/client/types.gen";
import { Button } from "~/components/button";
import { FilterBar, Search, Segments } from "~/components/staff/filter-bar";
import { Hint, Loaded } from "~/components/staff/section";
import { Notice } from "~/components/states";
import { usePartyMode } from "~/lib/bar";
import { useIsHome } from "~/lib/bar-kind";
import { matchesSearch } from "~/lib/fold";
import { joinNames } from "~/lib/lists";
import { mayChangeDrink } from "~/lib/permissions";
import { useDrinks, type ListedDrink, type Product } from "./api";
import { BulkActions } from "./bulk-actions";
import { DrinksTable } from "./drinks-table";
import styles from "./drinks.module.css";
import { HomeDrinks } from "./home-drinks";
import { groupBySection } from "./order";
import { PartyButton, PlanPartyButton } from "./party-planning";
import { SelectionBar } from "./selection-bar";
import { useListPlace } from "./use-list-place";
import type { SelectionState } from "./use-selection";

const UNLOCKS_SHOWN_MAX = 3;

interface DrinksViewProps {
  bar: string;
  isOwner: boolean;
  selection: SelectionState;
  /** The content to show if the bar has no drinks. */
  empty: ReactNode;
}

/** Lists all of the bar's drinks for staff, in menu order. */
export function DrinksView({ empty, ...props }: DrinksViewProps) {
  return (
    <Loaded query={useDrinks(props.bar)} label={t`Loading drinks`}>
      {(drinks) => (drinks.products.length === 0 ? empty : <FilteredDrinks {...props} {...drinks} />)}
    </Loaded>
  );
}

function FilteredDrinks({
  bar,
  isOwner,
  selection,
  products,
  unlocks,
}: Omit<DrinksViewProps, "empty"> & { products: ListedDrink[]; unlocks: UnlockAnswer[] }) {
  const [{ query, filter, sorting }, changeView] = useListPlace(bar);
  const isParty = usePartyMode(bar);
  const isHome = useIsHome(bar);
  const all = groupBySection(products.filter(({ status }) => status !== "archived")).flatMap((one) => one.products);
  const archived = products.filter(({ status }) => status === "archived");
  const unavailable = all.filter((one) => !one.report?.makeable || one.eighty_sixed || one.status !== "active");
  const isFound = ({ name, section }: Product) => matchesSearch(`${name} ${section}`, query);
  const shown = { all, unavailable, archived }[filter].filter(isFound);
  const { ids, close } = selection;
  const selected = [...all, ...archived].filter(({ id }) => ids?.has(id));
  return (
    <>
      <div className={styles.tools}>
        <FilterBar>
          <Search label={t`Find a drink`} value={query} onChange={(text) => changeView({ query: text })} />
          {!(isHome && ids) && <PartyButton bar={bar} isOwner={isOwner} selection={selection} />}
          {(!isHome || ids) && mayChangeDrink("status", isOwner) && (
            <Button onClick={ids ? close : selection.open}>{ids ? t`Cancel` : t`Select`}</Button>
          )}
          {!isHome && (
            <Segments
              label={t`Show`}
              value={filter}
              onChange={(chosen) => changeView({ filter: chosen })}
              options={[
                ["all", t`All`, all.length],
                ["unavailable", t`Unavailable`, unavailable.length],
                ["archived", t`Archived`, archived.length],
              ]}
            />
          )}
        </FilterBar>
      </div>
      {shown.length === 0 && <p className="aside">{t`No results.`}</p>}
      {isHome && <HomeDrinks {...{ bar, isOwner, selection }} products={shown} archived={archived.filter(isFound)} />}
      {!isHome && shown.length > 0 && (
        <DrinksTable
          bar={bar}
          products={shown}
          isOwner={isOwner}
          selection={selection}
          sorting={sorting}
          onSort={(next) => changeView({ sorting: next })}
        />
      )}
      {isParty && !isHome && <Hint>{t`Party mode is on: drinks are free, and no prices are shown.`}</Hint>}
      {filter === "unavailable" && <Hint>{t`Sold-out drinks stay on the menu but can’t be ordered.`}</Hint>}
      {ids && (
        <SelectionBar
          count={selected.length}

          isAllSelected={shown.length > 0 && shown.every(({ id }) => ids.has(id))}
          onSelectAll={(isSelected) =>
            selection.set(
              shown.map(({ id }) => id),
              isSelected,
            )
          }
        >
          {selection.isForParty ? (
            <PlanPartyButton bar={bar} productIds={selected.map(({ id }) => id)} />
          ) : (
            <BulkActions
              bar={bar}
              isOwner={isOwner}
              selection={{ products: selected, close }}
              sections={[...new Set(all.map(({ section }) => section))]}
            />
          )}
        </SelectionBar>
      )}
      {!isHome && <Unlocks unlocks={unlocks} />}
    </>
  );
}

function Unlocks({ unlocks }: { unlocks: UnlockAnswer[] }) {
  if (unlocks.length === 0) return null;
  return (
    <Notice tone="accent">
      <p>{t`One ingredient short:`}</p>
      <ul>
        {unlocks.slice(0, UNLOCKS_SHOWN_MAX).map((unlock) => (
          <li key={unlock.name}>
            <strong>{unlock.name}</strong>: {joinNames(unlock.products)}
          </li>
        ))}
      </ul>
    </Notice>
  );
}
