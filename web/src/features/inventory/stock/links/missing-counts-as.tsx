import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Button } from "~/components/button";
import { FilterBar, Search } from "~/components/staff/filter-bar";
import { List, ListRow } from "~/components/staff/list";
import { Loaded } from "~/components/staff/section";
import { matchesSearch } from "~/lib/fold";
import { useKinds } from "~/lib/kinds";
import { useIsOwner } from "~/lib/session";
import { useStockLevels, type Level } from "~/lib/stock-levels";
import { BottleDrawing } from "../kinds/bottle-drawing";
import type { MissingLine, Named } from "./counts-as-api";
import { bottleOptions } from "./counts-as-options";
import { CountsAsDialog, SHOWN_MAX } from "./counts-as-picker";
import { drawingOf } from "../kinds/fill";
import styles from "../stock.module.css";

interface MissingProps {
  bar: string;
  asked: MissingLine;
}

/** An owner's button on a missing line. One more tap, on a bottle, makes do with that. */
export function MissingCountsAs({ bar, asked, look = "secondary" }: MissingProps & { look?: "secondary" | "quiet" }) {
  const [isOpen, setIsOpen] = useState(false);
  if (!useIsOwner(bar)) return null;
  return (
    <>
      <Button
        look={look}
        aria-haspopup="dialog"
        aria-label={`${asked.name}: ${t`Counts as…`}`}
        onClick={() => setIsOpen(true)}
      >{t`Counts as…`}</Button>
      {isOpen && (
        <CountsAsDialog
          bar={bar}
          title={t`Which bottle counts as ${{ name: asked.name }}?`}
          usual="stand_in"
          onClose={() => setIsOpen(false)}
        >
          {(pick) => <BottlePicker bar={bar} asked={asked} onPick={(bottle) => pick(bottle, asked)} />}
        </CountsAsDialog>
      )}
    </>
  );
}

function BottlePicker({ bar, asked, onPick }: MissingProps & { onPick(bottle: Named): void }) {
  const [sought, setSought] = useState("");
  const levels = useStockLevels(bar).data ?? [];
  return (
    <Loaded query={useKinds(bar)} label={t`Loading stock`}>
      {({ kinds }) => {
        const nameKind = (level: Level) => kinds.find(({ id }) => id === level.library_kind)?.name ?? "";
        const bottles = bottleOptions(asked, kinds, levels);
        const found = bottles.filter((level) => matchesSearch(`${level.name} ${nameKind(level)}`, sought));
        return (
          <>
            {bottles.length > SHOWN_MAX && (
              <FilterBar>
                <Search label={t`Find another bottle`} value={sought} onChange={setSought} />
              </FilterBar>
            )}
            {found.length === 0 && <p role="status">{t`None of your bottles fits.`}</p>}
            <List>
              {found.slice(0, SHOWN_MAX).map((level) => (
                <ListRow
                  key={level.ingredient_id}
                  start={
                    <span className={styles.thumbnail}>
                      <BottleDrawing {...drawingOf(level)} />
                    </span>
                  }
                  title={level.name}
                  detail={!matchesSearch(level.name, nameKind(level)) && nameKind(level)}
                  target={{ onAction: () => onPick({ id: level.ingredient_id, name: level.name }) }}
                />
              ))}
            </List>
          </>
        );
      }}
    </Loaded>
  );
}
