import { plural, t } from "@lingui/core/macro";
import type { ReactNode } from "react";
import { Button, ButtonLink } from "~/components/button";
import { CopyButton } from "~/components/copy-button";
import { Hint } from "~/components/staff/section";
import { PrintedLink, SharedLink } from "~/components/staff/shared-link";
import { showToast } from "~/components/toasts";
import { useBar } from "~/lib/bar";
import { formatClock, formatDay } from "~/lib/time";
import type { Table } from "./api";
import printed from "./print-sheet.module.css";
import styles from "./share.module.css";

export interface TableCodeProps {
  bar: string;
  table: Table;
  /** The time when the code was fetched, in Unix milliseconds. */
  readAt: number;
}

/** Returns a table's shareable link, which leads to the same page as its QR code. */
function linkOf(origin: string, bar: string, table: Table): string {
  if (table.short_code) return `${origin}/t#${table.short_code}`;
  return `${origin}/bars/${encodeURIComponent(bar)}/tables/${table.id}#${table.code}`;
}

export function describeExpiry({ code_kind, code_expires_at }: Table): string {
  if (code_kind === "permanent") return t`Valid until you replace it.`;
  const day = formatDay(code_expires_at);
  const time = formatClock(code_expires_at);
  return t`Valid until ${day}, ${time}.`;
}

/** `origin` comes from `SharedLink` or `PrintedLink`. */
function QrCode({ bar, table, readAt, origin }: TableCodeProps & { origin: string }) {
  // The timestamp busts the cache, because browsers reuse an image with the same URL regardless of its headers.
  const query = new URLSearchParams({ origin, read: String(readAt) }).toString();
  const picture = `/api/v1/bars/${encodeURIComponent(bar)}/tables/${table.id}/qr?${query}`;
  return <img className={styles.qr} src={picture} width={200} height={200} alt={t`QR code for ${table.name}`} />;
}

/** A table's QR code for paper, with a smaller one for phones that cannot resolve the bar's `.local` name. */
export function PrintedCode({ children, ...code }: TableCodeProps & { children?: ReactNode }) {
  return (
    <PrintedLink>
      {(origin, fallback) => (
        <>
          <QrCode {...code} origin={origin} />
          {children}
          {fallback !== undefined && (
            <div className={printed.fallback}>
              <QrCode {...code} origin={fallback} />
              <p>{t`If the page doesn’t open, scan this one.`}</p>
            </div>
          )}
        </>
      )}
    </PrintedLink>
  );
}

export function describeUse({ guest_count: count }: Table): string {
  return count === 0
    ? t`Not used today.`
    : plural(count, { one: "Used by one guest today.", other: "Used by # guests today." });
}

/** The QR code and the link with which guests order without an account. */
export function TableCode(props: TableCodeProps) {
  return <SharedLink>{(origin) => <CodeAndLink {...props} origin={origin} />}</SharedLink>;
}

function CodeAndLink({ bar, table, readAt, origin }: TableCodeProps & { origin: string }) {
  const name = useBar(bar).data?.name ?? "";
  const link = linkOf(origin, bar, table);
  const canShare = "share" in navigator; // Only over HTTPS, and not in every desktop browser.
  const share = () =>
    // oxlint-disable-next-line baseline-js/use-baseline -- Guarded by `canShare`.
    navigator.share({ title: name, text: t`Order your drinks at ${name}`, url: link }).catch((error: unknown) => {
      const isDismissed = error instanceof DOMException && error.name === "AbortError";
      if (!isDismissed) showToast(t`Sharing didn’t work. Copy the link instead.`, { isBad: true });
    });
  return (
    <>
      <QrCode bar={bar} table={table} readAt={readAt} origin={origin} />
      <p className={styles.link} data-testid="menu-link">
        {link.split(/(?=#)/).map((part) => (
          <span key={part}>{part}</span>
        ))}
      </p>
      <Hint>{describeExpiry(table)}</Hint>
      <div className={styles.actions}>
        {canShare && <Button look="primary" onClick={() => void share()}>{t`Share link`}</Button>}
        <CopyButton look={canShare ? "secondary" : "primary"} text={link} label={t`Copy link`} done={t`Link copied.`} />
        <ButtonLink to="/bars/$bar/tables/$tableId" params={{ bar, tableId: table.id }} hash={table.code}>
          {t`View as guest`}
        </ButtonLink>
      </div>
    </>
  );
}
