import { plural, t } from "@lingui/core/macro";
import { linkOrigin } from "~/lib/link-origin";
import { formatClock, formatDay } from "~/lib/time";
import type { Table } from "./api";
import styles from "./tables.module.css";

interface TableCodeProps {
  bar: string;
  table: Table;
  /** When the code was read, in milliseconds since 1970. */
  readAt: number;
}

/** The same address as in the QR code. */
export function linkOf(bar: string, table: Table): string {
  return `${linkOrigin()}/bars/${encodeURIComponent(bar)}/tables/${table.id}#${table.code}`;
}

export function describeExpiry({ code_kind, code_expires_at }: Table): string {
  if (code_kind === "permanent") return t`Valid until you replace it.`;
  const day = formatDay(code_expires_at);
  const time = formatClock(code_expires_at);
  return t`Valid until ${day}, ${time}.`;
}

export function QrCode({ bar, table, readAt, via = "name" }: TableCodeProps & { via?: "name" | "address" }) {
  // An address of its own each time: a browser shows the picture that it has, whatever its headers say.
  const picture = `/api/v1/bars/${encodeURIComponent(bar)}/tables/${table.id}/qr?via=${via}&read=${readAt}`;
  return <img className={styles.qr} src={picture} width={200} height={200} alt={t`QR code for ${table.name}`} />;
}

/** What guests scan or type to order without an account. */
export function TableCode({ bar, table, readAt }: TableCodeProps) {
  return (
    <>
      <QrCode bar={bar} table={table} readAt={readAt} />
      <p className={styles.code}>
        <span className="number">{table.code}</span>
      </p>
      <p className={styles.hint}>
        {describeExpiry(table)}{" "}
        {table.guest_count === 0
          ? t`Not used today.`
          : plural(table.guest_count, { one: "Used by one guest today.", other: "Used by # guests today." })}
      </p>
    </>
  );
}
