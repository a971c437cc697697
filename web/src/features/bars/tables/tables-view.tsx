import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Button } from "~/components/button";
import { ConfirmButton } from "~/components/confirm-button";
import { Dialog } from "~/components/dialog";
import { showFailure } from "~/components/staff/failure-toast";
import { List, ListRow } from "~/components/staff/list";
import { Loaded, Section } from "~/components/staff/section";
import { LoopbackLine } from "~/components/staff/shared-link";
import { StaffPage } from "~/components/staff/staff-page";
import { EmptyState, Pill } from "~/components/states";
import { useIsHome } from "~/lib/bar-kind";
import { useIsOwner } from "~/lib/session";
import { formatRelative, useNow } from "~/lib/time";
import { AddTablesForm } from "./add-tables-form";
import { useBlockGuest, useGuests, useTables, type Guest } from "./api";
import { PrintSheet, usePrinting } from "./print-sheet";
import { TableRow } from "./table-row";

/** Lists the tables with their codes and guests. */
export function TablesView({ bar }: { bar: string }) {
  const isOwner = useIsOwner(bar);
  const tables = useTables(bar);
  const { onlyId, printOnly } = usePrinting();
  const [isAdding, setIsAdding] = useState(false);
  const readAt = tables.dataUpdatedAt;
  // A home bar's one code is under Share. Further codes stay listed, so that they can be withdrawn.
  if (useIsHome(bar) && (tables.data?.items.length ?? 0) <= 1) return <HomeGuests bar={bar} />;
  return (
    <StaffPage
      title={t`Tables`}
      primary={
        isOwner && (
          <Button look="primary" aria-haspopup="dialog" onClick={() => setIsAdding(true)}>{t`Add tables`}</Button>
        )
      }
      menu={[!!tables.data?.items.length && { label: t`Print all codes`, onAction: () => printOnly(null) }]}
    >
      <Loaded query={tables} label={t`Loading tables`}>
        {({ items }) =>
          items.length === 0 ? (
            <EmptyState title={t`No tables yet`}>
              <p>
                {t`Guests scan their table’s QR code to order without an account. Print the codes once: they work until you replace them.`}
              </p>
              {!isOwner && <p>{t`An owner can add tables.`}</p>}
            </EmptyState>
          ) : (
            <>
              <LoopbackLine />
              <List data-work>
                {items.map((table) => (
                  <TableRow key={table.id} {...{ bar, isOwner, table, readAt }} onPrint={() => printOnly(table.id)} />
                ))}
              </List>
              <PrintSheet
                bar={bar}
                tables={items.filter(({ id }) => onlyId === null || id === onlyId)}
                readAt={readAt}
              />
            </>
          )
        }
      </Loaded>
      <Guests bar={bar} />
      {isAdding && (
        <Dialog title={t`Add tables`} onClose={() => setIsAdding(false)}>
          <AddTablesForm bar={bar} tables={tables.data?.items ?? []} onDone={() => setIsAdding(false)} />
        </Dialog>
      )}
    </StaffPage>
  );
}

function Guests({ bar }: { bar: string }) {
  const guests = useGuests(bar).data ?? [];
  return (
    guests.length > 0 && (
      <Section title={t`Guests`}>
        <GuestList bar={bar} guests={guests} />
      </Section>
    )
  );
}

function HomeGuests({ bar }: { bar: string }) {
  return (
    <StaffPage title={t`Guests`}>
      <Loaded query={useGuests(bar)} label={t`Loading guests`}>
        {(guests) => <GuestList bar={bar} guests={guests} isHome />}
      </Loaded>
    </StaffPage>
  );
}

function GuestList({ bar, guests, isHome }: { bar: string; guests: Guest[]; isHome?: boolean }) {
  const now = useNow(60_000);
  if (guests.length === 0)
    return <EmptyState title={t`No guests yet`}>{t`Guests appear here once they order.`}</EmptyState>;
  return (
    <List>
      {guests.map((guest) => (
        <GuestRow key={guest.id} bar={bar} guest={guest} now={now} isHome={isHome} />
      ))}
    </List>
  );
}

function GuestRow({ bar, guest, now, isHome }: { bar: string; guest: Guest; now: number; isHome?: boolean }) {
  const block = useBlockGuest(bar);
  return (
    <ListRow
      data-testid="guest"
      title={guest.display_name}
      badge={guest.is_blocked && <Pill tone="bad">{t`Blocked`}</Pill>}
      detail={
        isHome
          ? t`${formatRelative(guest.joined_at, now)}, ${guest.quantity_ordered} ordered`
          : t`${guest.table_name}, ${formatRelative(guest.joined_at, now)}, ${guest.quantity_ordered} ordered`
      }
      end={
        !guest.is_blocked && (
          <ConfirmButton
            label={t`Block`}
            description={t`Block ${guest.display_name}`}
            disabled={block.isPending}
            question={t`Block ${guest.display_name}?`}
            answer={t`Block`}
            onConfirm={() => block.mutate(guest, { onError: showFailure })}
          >
            {isHome
              ? t`They’ll be signed out, and you get a new link to share. This can’t be undone.`
              : t`They’ll be signed out, and their table gets a new code, which you’ll need to print. This can’t be undone.`}
          </ConfirmButton>
        )
      }
    />
  );
}
