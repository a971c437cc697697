import { t } from "@lingui/core/macro";
import { Button } from "~/components/button";
import { ConfirmButton } from "~/components/confirm-button";
import { CopyButton } from "~/components/copy-button";
import { showToast } from "~/components/toasts";
import { describeError } from "~/lib/problem";
import { useChangeCode, useClearTable, useRemoveTable, useSwitchCodeKind, type Table } from "./api";
import { linkOf, TableCode } from "./table-code";
import styles from "./tables.module.css";

const onError = (error: unknown) => showToast(describeError(error), { isBad: true });
const onCleared = () => showToast(t`Table cleared. The next guests start a new tab.`);

interface TableCardProps {
  bar: string;
  isOwner: boolean;
  table: Table;
  /** When the code was read, in milliseconds since 1970. */
  readAt: number;
  onPrint(): void;
}

/** A table's code, and what staff do with it. */
export function TableCard({ bar, isOwner, table, readAt, onPrint }: TableCardProps) {
  const changeCode = useChangeCode(bar);
  const clear = useClearTable(bar);
  return (
    <li className={styles.table} data-testid="table">
      <h2>{table.name}</h2>
      <TableCode bar={bar} table={table} readAt={readAt} />
      <div className={styles.actions}>
        <Button disabled={clear.isPending} onClick={() => clear.mutate(table, { onError, onSuccess: onCleared })}>
          {t`Clear table`}
        </Button>
        <Button onClick={onPrint}>{t`Print`}</Button>
      </div>
      <details className={styles.more}>
        <summary>{t`Link and code settings`}</summary>
        <p className={styles.link}>{linkOf(bar, table)}</p>
        <div className={styles.actions}>
          <CopyButton text={linkOf(bar, table)} label={t`Copy link`} done={t`Link copied.`} />
          <ConfirmButton
            look="quiet"
            label={t`New code`}
            disabled={changeCode.isPending}
            question={t`Replace the code for ${table.name}?`}
            answer={t`Replace code`}
            onConfirm={() => changeCode.mutate(table, { onError })}
          >
            {t`Printed copies and shared links will stop working immediately. Seated guests can keep ordering.`}
          </ConfirmButton>
          {isOwner && <SwitchKind bar={bar} table={table} />}
        </div>
      </details>
      {isOwner && <Remove bar={bar} table={table} />}
    </li>
  );
}

function SwitchKind({ bar, table }: { bar: string; table: Table }) {
  const switchKind = useSwitchCodeKind(bar);
  const isDaily = table.code_kind === "daily";
  return (
    <ConfirmButton
      look="quiet"
      label={isDaily ? t`Make permanent` : t`Change daily`}
      disabled={switchKind.isPending}
      question={t`Replace the code for ${table.name}?`}
      answer={t`Replace code`}
      onConfirm={() => switchKind.mutate(table, { onError })}
    >
      {isDaily
        ? t`The new code works until you replace it.`
        : t`The code will change at the start of each business day, so an old photo won’t work.`}{" "}
      {t`Printed copies and shared links will stop working immediately. Seated guests can keep ordering.`}
    </ConfirmButton>
  );
}

function Remove({ bar, table }: { bar: string; table: Table }) {
  const remove = useRemoveTable(bar);
  return (
    <ConfirmButton
      label={t`Remove`}
      description={t`Remove ${table.name}`}
      disabled={remove.isPending}
      question={t`Remove ${table.name}?`}
      answer={t`Remove table`}
      onConfirm={() => remove.mutate(table, { onError })}
    >
      {t`The table’s code, including printed copies, will stop working immediately. If you add the table again, it gets a new code.`}
    </ConfirmButton>
  );
}
