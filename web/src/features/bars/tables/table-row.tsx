import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Button } from "~/components/button";
import { Dialog } from "~/components/dialog";
import { showFailure } from "~/components/staff/failure-toast";
import { ListRow } from "~/components/staff/list";
import { showToast } from "~/components/toasts";
import { useChangeCode, useClearTable, useRemoveTable, useSwitchCodeKind } from "./api";
import styles from "./share.module.css";
import { describeExpiry, describeUse, TableCode, type TableCodeProps } from "./table-code";

const onCleared = () => showToast(t`Table cleared. The next guests start a new tab.`);

interface TableRowProps extends TableCodeProps {
  isOwner: boolean;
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
          onAction: () => clear.mutate(table, { onError: showFailure, onSuccess: onCleared }),
        },
        { label: t`Print`, onAction: onPrint },
        { label: t`New code`, confirm: replacing, onAction: () => changeCode.mutate(table, { onError: showFailure }) },
        isOwner && {
          label: isDaily ? t`Make permanent` : t`Change daily`,
          confirm: { ...replacing, text: `${otherKind} ${replacing.text}` },
          onAction: () => switchKind.mutate(table, { onError: showFailure }),
        },
        isOwner && {
          label: t`Remove`,
          isDanger: true,
          confirm: {
            question: t`Remove ${table.name}?`,
            answer: t`Remove table`,
            text: t`The table’s code, including printed copies, will stop working immediately. If you add the table again, it gets a new code.`,
          },
          onAction: () => remove.mutate(table, { onError: showFailure }),
        },
      ]}
    >
      {showsCode && (
        <Dialog title={table.name} onClose={() => setShowsCode(false)}>
          <div className={styles.invitation}>
            <strong className={`number ${styles.code}`}>{table.code}</strong>
            <TableCode bar={bar} table={table} readAt={readAt} />
            <Button onClick={onPrint}>{t`Print`}</Button>
          </div>
        </Dialog>
      )}
    </ListRow>
  );
}
