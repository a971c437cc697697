import { t } from "@lingui/core/macro";
import { useId, useState, type ReactNode } from "react";
import { Dialog } from "~/components/dialog";
import { Choice } from "~/components/field";
import { FilterBar, Search } from "~/components/staff/filter-bar";
import { List, ListRow } from "~/components/staff/list";
import { Hint, Loaded } from "~/components/staff/section";
import { useKinds } from "~/lib/kinds";
import { describeUse } from "~/lib/shelf-additions";
import { useStockLevels } from "~/lib/stock-levels";
import { useCountsAs, type Named } from "./counts-as-api";
import { nameOptions } from "./counts-as-options";
import { SEARCH_LENGTH_MAX } from "../kinds/groups";

export const SHOWN_MAX = 8;

interface NamePickerProps {
  bar: string;
  /** Leaves out the names that are measured in another way. */
  baseUnit?: string | undefined;
  /** The ids of names to leave out. */
  except?: readonly string[];
  onPick(asked: Named): void;
}

/** Searches the catalogue's kinds, the bar's own and the names that recipes lack. It also accepts a new name. */
export function NamePicker({ bar, baseUnit, except, onPick }: NamePickerProps) {
  const [sought, setSought] = useState("");
  const levels = useStockLevels(bar).data ?? [];
  return (
    <Loaded query={useKinds(bar)} label={t`Loading stock`}>
      {({ kinds }) => {
        const { known, newName } = nameOptions(kinds, levels, baseUnit, sought);
        const shown = known.filter(({ id }) => !except?.includes(id)).slice(0, SHOWN_MAX);
        return (
          <>
            <FilterBar>
              <Search label={t`Counts as…`} value={sought} lengthMax={SEARCH_LENGTH_MAX} onChange={setSought} />
            </FilterBar>
            <List>
              {shown.map(({ id, name, lacked }) => (
                <ListRow
                  key={id}
                  title={name}
                  detail={describeUse(lacked)}
                  target={{ onAction: () => onPick({ id, name }) }}
                />
              ))}
              {newName !== "" && (
                <ListRow
                  title={t`Use the name “${{ name: newName }}”`}
                  target={{ onAction: () => onPick({ id: newName, name: newName }) }}
                />
              )}
            </List>
            {sought.trim() === "" && <Hint>{t`Type what recipes call it, such as gin or dark rum.`}</Hint>}
          </>
        );
      }}
    </Loaded>
  );
}

type Likeness = "always" | "stand_in";

interface CountsAsDialogProps {
  bar: string;
  title: string;
  /** The preselected answer. */
  usual: Likeness;
  /** Lists the names or the bottles to choose from. A tap on one saves it. */
  children(pick: (bottle: Named, asked: Named) => void): ReactNode;
  onClose(): void;
}

/** Lets an owner say that a bottle counts as a name, and whether it is the real thing. */
export function CountsAsDialog({ bar, title, usual, children, onClose }: CountsAsDialogProps) {
  const [mode, setMode] = useState(usual);
  const { save, isPending } = useCountsAs(bar);
  const pick = async (bottle: Named, asked: Named) => {
    if (!isPending && (await save({ bottle, asked, mode }))) onClose();
  };
  return (
    <Dialog title={title} onClose={onClose}>
      <div className="stack" aria-busy={isPending}>
        <Choice
          legend={t`Is it the real thing?`}
          name={useId()}
          value={mode}
          onChange={setMode}
          options={[
            ["always", t`Yes`, t`always pour it`],
            ["stand_in", t`It makes do`, t`until I have the real thing`],
          ]}
        />
        {children((bottle, asked) => void pick(bottle, asked))}
      </div>
    </Dialog>
  );
}
