import { plural, t } from "@lingui/core/macro";
import { formatClock } from "~/lib/time";
import type { Table } from "./api";
import styles from "./tables.module.css";

interface TableCodeProps {
  bar: string;
  table: Table;
  /** When the code was read, in milliseconds since 1970. */
  readAt: number;
}

/** What guests scan or type to order without an account. */
export function TableCode({ bar, table, readAt }: TableCodeProps) {
  // An address of its own each time: a browser shows the picture that it has, whatever its headers say.
  const picture = `/api/v1/bars/${encodeURIComponent(bar)}/tables/${table.id}/qr?read=${readAt}`;
  return (
    <>
      <img className={styles.qr} src={picture} width={200} height={200} alt={t`QR code for ${table.name}`} />
      <p className={styles.code}>
        <span className="number">{table.code}</span>
      </p>
      <p className={styles.hint}>
        {t`Valid until ${formatClock(table.code_expires_at)}.`}{" "}
        {table.guest_count === 0
          ? t`Not used yet.`
          : plural(table.guest_count, { one: "Used by one guest.", other: "Used by # guests." })}
      </p>
    </>
  );
}
