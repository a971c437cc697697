import { t } from "@lingui/core/macro";
import { useEffect, type ReactNode } from "react";
import { Button } from "~/components/button";
import { Chip } from "~/components/chips";
import { showFailure } from "~/components/staff/failure-toast";
import { Loaded } from "~/components/staff/section";
import { StaffPage } from "~/components/staff/staff-page";
import { EmptyState, Notice, Skeleton } from "~/components/states";
import { useBar, useChangeBar } from "~/lib/bar";
import { useIsHome } from "~/lib/bar-kind";
import { describeError } from "~/lib/problem";
import { useIsOwner } from "~/lib/session";
import { useChangeCode, useAddTables, useTables } from "./api";
import { PrintSheet, usePrinting } from "./print-sheet";
import styles from "./share.module.css";
import { TableCode, type TableCodeProps } from "./table-code";

/** Shows the QR code and link to the menu. They belong to the bar's first table, which only a venue sees. */
export function ShareView({ bar, children }: { bar: string; children?: ReactNode }) {
  const tables = useTables(bar);
  const changeCode = useChangeCode(bar);
  const isHome = useIsHome(bar);
  const isOwner = useIsOwner(bar);
  const { printOnly } = usePrinting();
  const table = tables.data?.items[0];
  return (
    <StaffPage
      title={t`Share`}
      menu={[
        table && { label: t`Print`, onAction: () => printOnly(table.id) },
        table && {
          label: t`Replace link`,
          onAction: () => changeCode.mutate(table, { onError: showFailure }),
          confirm: {
            question: t`Replace the link and QR code?`,
            answer: t`Replace link`,
            text: t`The old ones stop working immediately. Guests who have already ordered can keep ordering.`,
          },
        },
        { label: isHome ? t`Guests` : t`Tables and guests`, link: { to: "/work/$bar/tables", params: { bar } } },
      ]}
    >
      <Loaded query={tables} label={t`Loading code`}>
        {() => {
          if (table !== undefined) return <Invitation bar={bar} table={table} readAt={tables.dataUpdatedAt} />;
          if (isOwner) return <FirstTable bar={bar} />;
          if (isHome) return <EmptyState title={t`No link yet`}>{t`Ask your host.`}</EmptyState>;
          return <EmptyState title={t`No tables yet`}>{t`An owner can add tables.`}</EmptyState>;
        }}
      </Loaded>
      {isOwner && table !== undefined && <Listing bar={bar} />}
      {children}
    </StaffPage>
  );
}

function Invitation({ bar, table, readAt }: TableCodeProps) {
  const isHome = useIsHome(bar);
  return (
    <div className={styles.invitation}>
      <p>{t`Guests scan the code or open the link. They don’t need an account or an app.`}</p>
      {!isHome && <strong>{t`This is the code for “${table.name}”. Whoever uses it orders to that table.`}</strong>}
      <TableCode bar={bar} table={table} readAt={readAt} />
      <PrintSheet bar={bar} tables={[table]} readAt={readAt} />
    </div>
  );
}

/** Creates one table for the whole bar: automatically at a home bar, and on request at a venue. */
export function FirstTable({ bar }: { bar: string }) {
  const isHome = useIsHome(bar);
  const { mutate, isIdle, isError, isPending, error } = useAddTables(bar);
  useEffect(() => {
    if (isHome && isIdle) mutate([t`Bar`]);
  }, [isHome, isIdle, mutate]);
  if (isHome && !isError) return <Skeleton rows={3} label={t`Loading code`} />;
  return (
    <div className={styles.invitation}>
      <p>{t`Guests scan the code or open the link. They don’t need an account or an app.`}</p>
      {isError && <Notice tone="bad">{describeError(error)}</Notice>}
      <Button look="primary" large disabled={isPending} onClick={() => mutate([t`Bar`])}>
        {t`Show QR code`}
      </Button>
    </div>
  );
}

function Listing({ bar }: { bar: string }) {
  const isListed = useBar(bar).data?.is_listed;
  const change = useChangeBar(bar);
  if (isListed === undefined) return null;
  return (
    <div className={styles.invitation}>
      <Chip
        label={t`List this bar on the site’s front page`}
        checked={isListed}
        disabled={change.isPending}
        onChange={() => change.mutate({ is_listed: !isListed }, { onError: showFailure })}
      />
    </div>
  );
}
