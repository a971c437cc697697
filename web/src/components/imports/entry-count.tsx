import { plural, t } from "@lingui/core/macro";
import { List, ListRow } from "~/components/staff/list";
import { Disclosure, Hint } from "~/components/staff/section";
import { Notice } from "~/components/states";
import type { Entries } from "~/lib/imports/entries";
import { joinNames } from "~/lib/lists";
import { quoteLiterals } from "~/lib/problem";
import styles from "./imports.module.css";

const ROWS_MAX = 300;
const NUMBERS_MAX = 3;
const HEADINGS_MAX = 50;
const OPEN_MAX = 5; // More would push the result off the screen.

function describeEntry({ reason, rows }: Entries["left_out"][number]): string {
  const reasons: Record<typeof reason, string> = {
    error: t`Has an error`,
    incomplete: t`Incomplete recipe`,
    duplicate: t`Duplicate`,
    off_sale: t`Archived or not for sale`,
    not_in_stock: t`Listed as not in stock`,
    no_amount: t`No amount`,
    hidden: t`Hidden in the workbook`,
    unread: t`Not understood`,
    above_header: t`Above the header row`,
    total: t`A total`,
    remark: t`A remark`,
    spare_photo: t`A photo without a drink, or a drink’s second one`,
    other_sheet: t`Another sheet`,
  };
  const place = rows.length > 0 && `${t`Row`} ${joinNames(rows.map(String), NUMBERS_MAX)}`;
  return [reasons[reason], place].filter(Boolean).join(" · ");
}

interface EntryCountProps {
  entries: Entries;
  /** How the file was read. Those that only repeat the entries are not shown. */
  notes: readonly string[];
  of: "drinks" | "items";
}

/** Says how much of a file is imported, and lists everything else with its reason. */
export function EntryCount({ entries, notes, of }: EntryCountProps) {
  const { items, items_left_out: missing, left_out: leftOut, headings } = entries;
  const remarks = notes.filter((note) => !entries.notes.includes(note));
  const total = items + missing;
  const count =
    of === "drinks"
      ? plural(total, { one: `${items} of # drink`, other: `${items} of # drinks` })
      : plural(total, { one: `${items} of # item`, other: `${items} of # items` });
  const headingNames = joinNames(
    headings.map(({ text }) => `“${text}”`),
    HEADINGS_MAX,
  );
  const hasOnlyErrors = leftOut.every(({ reason }) => reason === "error" || reason === "incomplete");
  return (
    <div className="stack" data-testid="import-count">
      <strong>{missing > 0 ? t`${count}; ${missing} left out` : count}</strong>
      {(leftOut.length > 0 || headings.length > 1) && (
        <Disclosure
          title={leftOut.length > 0 ? t`Not imported` : t`Headings`}
          open={missing > 0 && leftOut.length <= OPEN_MAX && !hasOnlyErrors}
        >
          <div className={styles.long}>
            <List>
              {leftOut.slice(0, ROWS_MAX).map((entry, at) => (
                <ListRow key={at} title={entry.text} detail={describeEntry(entry)} />
              ))}
            </List>
            {leftOut.length > ROWS_MAX && <p>{t`Showing the first ${ROWS_MAX} of ${leftOut.length}.`}</p>}
          </div>
          {headings.length > 0 && <Hint>{t`Read as headings: ${headingNames}`}</Hint>}
        </Disclosure>
      )}
      {remarks.length > 0 && (
        <Notice tone="warn">
          {remarks.map((note) => (
            <p key={note}>{quoteLiterals(note)}</p>
          ))}
        </Notice>
      )}
    </div>
  );
}
