import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Button } from "~/components/button";
import { Dialog } from "~/components/dialog";
import { ListRow } from "~/components/staff/list";
import { showToast } from "~/components/toasts";
import { describeError } from "~/lib/problem";
import { useChangeCode, useClearTable, useRemoveTable, useSwitchCodeKind, type Table } from "./api";
import { describeExpiry, describeUse, TableCode } from "./table-code";

const onError = (error: unknown) => showToast(describeError(error), { isBad: true });
const onCleared = () => showToast(t`Table cleared. The next guests start a new tab.`);

interface TableRowProps {
  bar: string;
  isOwner: boolean;
  table: Table;
  /** The time when the code was fetched, in Unix milliseconds. */
  readAt: number;
  onPrint(): void;
}

/** A table's row with its staff actions. Tapping it shows the table's code. */
export function TableRow({ bar, isOwner, table, readAt, onPrint }: TableRowProps) {
  const [showsCode, setShowsCode] = useState(false);
  const [changeCode, switchKind] = [useChangeCode(bar), useSwitchCodeKind(bar)];
  const [clear, remove] = [useClearTable(bar), useRemoveTable(bar)];
  const isDaily = table.code_kind === "daily";
  const showCode = () => setShowsCode(true);
  const replacing = {
    question: t`Replace the code for ${table.name}?`,
    answer: t`Replace code`,
    text: t`Printed copies and shared links will stop working immediately. Seated guests can keep ordering.`,
  };
  const otherKind = isDaily
    ? t`The new code works until you replace it.`
    : t`The code will change at the start of each business day, so an old photo won’t work.`;
  return (
    <ListRow
      data-testid="table"
      title={table.name}
      detail={isDaily ? `${describeExpiry(table)} ${describeUse(table)}` : describeUse(table)}
      target={{ onAction: showCode }}
      end={<Button look="quiet" aria-haspopup="dialog" onClick={showCode}>{t`QR code`}</Button>}
      menu={[
        {
          label: t`Clear table`,
          isDisabled: clear.isPending,
          onAction: () => clear.mutate(table, { onError, onSuccess: onCleared }),
        },
        { label: t`Print`, onAction: onPrint },
        { label: t`New code`, confirm: replacing, onAction: () => changeCode.mutate(table, { onError }) },
        isOwner && {
          label: isDaily ? t`Make permanent` : t`Change daily`,
          confirm: { ...replacing, text: `${otherKind} ${replacing.text}` },
          onAction: () => switchKind.mutate(table, { onError }),
        },
        isOwner && {
          label: t`Remove`,
          isDanger: true,
          confirm: {
            question: t`Remove ${table.name}?`,
            answer: t`Remove table`,
            text: t`The table’s code, including printed copies, will stop working immediately. If you add the table again, it gets a new code.`,
          },
          onAction: () => remove.mutate(table, { onError }),
        },
      ]}
    >
      {showsCode && (
        <Dialog title={table.name} onClose={() => setShowsCode(false)}>
          <TableCode bar={bar} table={table} readAt={readAt} onPrint={onPrint} />
        </Dialog>
      )}
    </ListRow>
  );
}
