import { t } from "@lingui/core/macro";
import { useEffect, useState } from "react";
import { createPortal } from "react-dom";
import { useBar } from "~/lib/bar";
import type { Table } from "./api";
import styles from "./print-sheet.module.css";
import { describeExpiry, PrintedCode } from "./table-code";

interface PrintSheetProps {
  bar: string;
  tables: readonly Table[];
  /** The time when the codes were fetched, in Unix milliseconds. */
  readAt: number;
}

/** Opens the print dialog once the sheet has rendered the requested table. A null id means all tables. */
export function usePrinting() {
  const [request, setRequest] = useState<{ onlyId: string | null }>();
  useEffect(() => {
    if (request === undefined) return undefined;
    const reset = () => setRequest(undefined);
    const start = setTimeout(() => print());
    addEventListener("afterprint", reset);
    return () => {
      clearTimeout(start);
      removeEventListener("afterprint", reset);
    };
  }, [request]);
  return { onlyId: request?.onlyId ?? null, printOnly: (onlyId: string | null) => setRequest({ onlyId }) };
}

/** The printable table cards, four per page. While this is mounted, the browser prints nothing else. */
export function PrintSheet({ bar, tables, readAt }: PrintSheetProps) {
  const barName = useBar(bar).data?.name;
  return createPortal(
    <div className={styles.sheet} data-testid="print-sheet">
      {tables.map((table) => (
        <section key={table.id} className={styles.card}>
          <p>{barName}</p>
          <p className={styles.name}>{table.name}</p>
          <PrintedCode bar={bar} table={table} readAt={readAt}>
            <p className={styles.call}>{t`Scan to order`}</p>
            <p>{t`No account or app needed.`}</p>
          </PrintedCode>
          <p className={styles.small}>
            {table.code} {table.code_kind === "daily" && `· ${describeExpiry(table)}`}
          </p>
        </section>
      ))}
    </div>,
    document.body,
  );
}
