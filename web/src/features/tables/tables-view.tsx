import { t } from "@lingui/core/macro";
import { useState, type FormEvent } from "react";
import { Button } from "~/components/button";
import { ConfirmButton } from "~/components/confirm-button";
import { Field } from "~/components/field";
import { EmptyState, ErrorState, Notice, Pill, Skeleton } from "~/components/states";
import { showToast } from "~/components/toasts";
import { describeError } from "~/lib/problem";
import { formatRelative, useNow } from "~/lib/time";
import { useBlockGuest, useCreateTable, useGuests, useTables, type Guest } from "./api";
import { PrintSheet, usePrinting } from "./print-sheet";
import { TableCard } from "./table-card";
import styles from "./tables.module.css";

const onError = (error: unknown) => showToast(describeError(error), { isBad: true });

/** Tables with their codes, and who sits there. */
export function TablesView({ bar, isOwner }: { bar: string; isOwner: boolean }) {
  const tables = useTables(bar);
  const { onlyId, printOnly } = usePrinting();
  if (tables.isPending) return <Skeleton rows={3} label={t`Loading tables`} />;
  if (tables.data === undefined) return <ErrorState error={tables.error} onRetry={() => void tables.refetch()} />;
  return (
    <div className={styles.view}>
      {tables.data.items.length === 0 && (
        <EmptyState title={t`No tables yet`}>
          <p>
            {t`Guests scan their table’s QR code to order without an account. Print the codes once: they work until you replace them.`}
          </p>
          {!isOwner && <p>{t`An owner can add tables.`}</p>}
        </EmptyState>
      )}
      {tables.data.items.length > 0 && (
        <div>
          <Button onClick={() => printOnly(null)}>{t`Print all codes`}</Button>
          <PrintSheet
            bar={bar}
            tables={tables.data.items.filter(({ id }) => onlyId === null || id === onlyId)}
            readAt={tables.dataUpdatedAt}
          />
        </div>
      )}
      <ul className={styles.tables}>
        {tables.data.items.map((table) => (
          <TableCard
            key={table.id}
            bar={bar}
            isOwner={isOwner}
            table={table}
            readAt={tables.dataUpdatedAt}
            onPrint={() => printOnly(table.id)}
          />
        ))}
      </ul>
      {isOwner && <NewTable bar={bar} />}
      <Guests bar={bar} />
    </div>
  );
}

function NewTable({ bar }: { bar: string }) {
  const [name, setName] = useState("");
  const create = useCreateTable(bar);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    create.mutate(name.trim(), { onSuccess: () => setName("") });
  };
  return (
    <form className={styles.form} onSubmit={submit}>
      <Field
        label={t`New table`}
        name="table"
        placeholder={t`Table 4`}
        required
        maxLength={120}
        autoComplete="off"
        value={name}
        onChange={(event) => setName(event.currentTarget.value)}
      />
      {create.isError && <Notice tone="bad">{describeError(create.error)}</Notice>}
      <Button type="submit" look="primary" disabled={create.isPending || name.trim() === ""}>
        {t`Add table`}
      </Button>
    </form>
  );
}

function Guests({ bar }: { bar: string }) {
  const guests = useGuests(bar);
  const now = useNow(60_000);
  if (guests.data === undefined || guests.data.length === 0) return null;
  return (
    <section>
      <h2>{t`Guests`}</h2>
      <ul className={styles.guests}>
        {guests.data.map((guest) => (
          <GuestRow key={guest.id} bar={bar} guest={guest} now={now} />
        ))}
      </ul>
    </section>
  );
}

function GuestRow({ bar, guest, now }: { bar: string; guest: Guest; now: number }) {
  const block = useBlockGuest(bar);
  return (
    <li className={styles.guest} data-testid="guest">
      <span>
        <strong>{guest.display_name}</strong> {guest.is_blocked && <Pill tone="bad">{t`Blocked`}</Pill>}
        <span className={styles.hint}>
          {t`${guest.table_name}, ${formatRelative(guest.joined_at, now)}, ${guest.quantity_ordered} ordered`}
        </span>
      </span>
      {!guest.is_blocked && (
        <ConfirmButton
          label={t`Block`}
          description={t`Block ${guest.display_name}`}
          disabled={block.isPending}
          question={t`Block ${guest.display_name}?`}
          answer={t`Block`}
          onConfirm={() => block.mutate(guest, { onError })}
        >
          {t`They’ll be signed out, and their table gets a new code, which you’ll need to print. This can’t be undone.`}
        </ConfirmButton>
      )}
    </li>
  );
}
