import { t } from "@lingui/core/macro";
import { List, ListRow } from "~/components/staff/list";
import { Hint } from "~/components/staff/section";
import { excerpt, headerOf, type Mapping } from "~/lib/imports/mapping";
import { joinNames } from "~/lib/lists";
import { quoteLiterals } from "~/lib/problem";
import { groupFaults, type Fault, type RowError } from "~/lib/imports/corrections";
import { EditRowButton, useRowEditing } from "./row-editor";
import styles from "./imports.module.css";

const ROWS_MAX = 300; // Further errors appear once these are corrected.
const NUMBERS_MAX = 3;

interface FaultsListProps {
  caption: string;
  faults: readonly RowError[];
  testId: string;
}

/** Names the row and the column, and quotes the cell, as in `Row 4 · Price: “2.5O”`. */
function placeOf({ rows, column: field, column_number: number, cell }: Fault, mapping: Mapping | undefined): string {
  const column = mapping?.columns.find((other) => other.number === number);
  const place = [`${t`Row`} ${joinNames(rows.map(String), NUMBERS_MAX)}`, column ? headerOf(column) : field];
  return place.filter(Boolean).join(" · ") + (cell ? `: “${excerpt(cell)}”` : "");
}

function reasonOf({ item, message }: Fault): string {
  return quoteLiterals(item && message.startsWith(`${item}: `) ? message.slice(`${item}: `.length) : message);
}

/** Lists the file's errors, once for each wrong value, and lets the user correct a table's rows. */
export function FaultsList({ caption, faults: errors, testId }: FaultsListProps) {
  const { mapping } = useRowEditing();
  const faults = groupFaults(errors);
  return (
    <div className={styles.long}>
      <List data-testid={testId} aria-label={caption}>
        {faults.slice(0, ROWS_MAX).map((fault, at) => (
          <ListRow
            key={at}
            title={joinNames(fault.items, NUMBERS_MAX) || placeOf(fault, mapping)}
            detail={
              <>
                {fault.items.length > 0 && <Hint>{placeOf(fault, mapping)}</Hint>}
                {reasonOf(fault)}
              </>
            }
            end={<EditRowButton row={fault.row} fault={fault} />}
          />
        ))}
      </List>
      {faults.length > ROWS_MAX && <p>{t`Showing the first ${ROWS_MAX} of ${faults.length}.`}</p>}
    </div>
  );
}
