import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Button } from "~/components/button";
import { FilterBar, Search } from "~/components/staff/filter-bar";
import { Notice } from "~/components/states";
import { matchesSearch } from "~/lib/fold";
import type { Level } from "~/lib/stock-levels";
import { AddBottles } from "./add-bottles";
import { useFoundKinds } from "./api";
import { describeFill, drawingOf } from "~/features/inventory/stock/kinds/fill";
import { nameGroups, SEARCH_LENGTH_MAX, type Kind } from "~/features/inventory/stock/kinds/groups";
import { offerOf } from "./kind-offer";
import { Bottle, FoldedRack, Rack } from "./rack";
import { ShelfScan } from "./shelf-scan";
import styles from "./shelf.module.css";
import type { Additions } from "./use-additions";

const FOUND_MAX = 16; // One letter matches half of the catalogue.

interface ShelfKindsProps {
  bar: string;
  kinds: readonly Kind[];
  levels: readonly Level[];
  additions: Additions;
  onChoose(kind: Kind, ownName?: string, barcode?: string): void;
}

/** The library's kinds as bottles that fill when tapped. The common ones come first, and only a search moves them. */
export default function ShelfKinds({ bar, kinds, levels, additions, onChoose }: ShelfKindsProps) {
  const [sought, setSought] = useState("");
  // Chosen while typing, so that a bottle added since does not move the one that was just tapped.
  const [ownIds, setOwnIds] = useState<readonly string[]>([]);
  const search = (text: string) => {
    setSought(text);
    setOwnIds(levels.filter(({ name }) => matchesSearch(name, text)).map((level) => level.ingredient_id));
  };
  const result = useFoundKinds(bar, sought);
  const { found, isUncertain, ownName } = result;
  const [adding, setAdding] = useState<{ name?: string; kind?: string; barcode?: string | undefined } | null>(null);
  const typedName = sought.trim();
  const [code, setCode] = useState<string>();
  /** Returns the new barcode that was scanned last, which only the next bottle gets. */
  const takeCode = () => {
    setCode(undefined);
    return code;
  };
  const scanNew = (barcode: string) => {
    setCode(barcode);
    search("");
  };
  const addMore = (ingredientId: string, barcode?: string) => {
    setCode(undefined);
    additions.add({ ingredient_id: ingredientId }, barcode);
  };
  const offerFor = (kind: Kind) => offerOf(kind, kinds, levels, typedName, result);
  const offer = (kind: Kind) => {
    const { id, group } = kind;
    const { name, level, needsDetails } = offerFor(kind);
    const isPending = additions.pending.includes(id);
    const isThere = isPending || (level !== undefined && !level.assumed && level.state !== "out");
    const fill = level === undefined ? Number(isPending) : drawingOf(level).fill;
    return (
      <Bottle
        key={id}
        drawing={{ name, kind: id, group, fill }}
        mark={isThere ? "check" : "plus"}
        aria-label={level === undefined ? t`Add to shelf: ${{ names: name }}` : undefined}
        aria-busy={isPending}
        onClick={() =>
          needsDetails
            ? setAdding({ name: typedName, kind: id, barcode: takeCode() })
            : onChoose(kind, ownName(id), takeCode())
        }
      >
        <small>{level && describeFill(level)}</small>
      </Bottle>
    );
  };
  const ownBottles = levels.filter((level) => ownIds.includes(level.ingredient_id));
  const otherKinds = (found ?? [])
    .flatMap((id) => kinds.filter((kind) => kind.id === id))
    .filter((kind) => !ownIds.includes(offerFor(kind).level?.ingredient_id ?? ""))
    .slice(0, FOUND_MAX);
  return (
    <>
      <FilterBar>
        <Search label={t`Find a bottle or brand`} lengthMax={SEARCH_LENGTH_MAX} value={sought} onChange={search} />
        <ShelfScan bar={bar} onKnown={addMore} onNew={scanNew} />
        <Button aria-haspopup="dialog" onClick={() => setAdding({})}>{t`Add a list`}</Button>
      </FilterBar>
      {adding !== null && (
        <AddBottles {...{ bar, kinds, levels, additions }} {...adding} onClose={() => setAdding(null)} />
      )}
      {code !== undefined && (
        <div className="cluster">
          <strong role="status">{t`Barcode ${code} is new. Which ingredient is it?`}</strong>
          <Button look="quiet" onClick={takeCode}>{t`Cancel`}</Button>
        </div>
      )}
      {isUncertain && (
        <Notice tone="warn">{t`Check the label first. A flavoured, alcohol-free or premixed version is a different product, and so is a hard seltzer.`}</Notice>
      )}
      {found === null ? (
        <>
          <div className={styles.racks} data-work>
            {nameGroups().map(([group, title]) => {
              const shown = kinds.filter((kind) => kind.group === group && kind.common);
              return (
                shown.length > 0 && (
                  <Rack key={group} title={title}>
                    {shown.map(offer)}
                  </Rack>
                )
              );
            })}
          </div>
          <div>
            <h2 className={styles.heading}>{t`Everything else`}</h2>
            {nameGroups().map(([group, title]) => {
              const folded = kinds.filter((kind) => kind.group === group && !kind.common);
              return <FoldedRack key={group} title={title} items={folded} draw={offer} />;
            })}
          </div>
        </>
      ) : (
        <>
          {ownBottles.length > 0 && (
            <Rack title={t`Shelf`}>
              {ownBottles.map((level) => (
                <Bottle
                  key={level.ingredient_id}
                  drawing={drawingOf(level)}
                  mark="plus"
                  onClick={() => addMore(level.ingredient_id, code)}
                >
                  <small>{describeFill(level)}</small>
                </Bottle>
              ))}
            </Rack>
          )}
          {otherKinds.length > 0 && (
            <Rack title={isUncertain || ownBottles.length > 0 ? t`Is it one of these?` : t`Counts as`}>
              {otherKinds.map(offer)}
            </Rack>
          )}
          {found.length + ownBottles.length === 0 && (
            <p role="status">{t`No match. Try what the bottle is, such as gin or dark rum.`}</p>
          )}
          <Button
            aria-haspopup="dialog"
            onClick={() => setAdding({ name: typedName, barcode: takeCode() })}
          >{t`Add “${typedName}” to your shelf`}</Button>
        </>
      )}
    </>
  );
}
