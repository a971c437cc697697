import { t } from "@lingui/core/macro";
import { createContext, use, useMemo, useState, type ReactNode } from "react";
import { Button } from "~/components/button";
import type { Correctable, Fault } from "~/lib/imports/corrections";
import type { Mapping } from "~/lib/imports/mapping";
import { RowsDialog, type OpenedRows } from "./rows-dialog";

interface RowEditing {
  mapping?: Mapping;
  isBusy: boolean;
  /** Returns the action that opens these rows for correction, or undefined if they are not a table's. */
  editTarget(
    rows: readonly number[],
    title?: string,
    fault?: Fault,
  ): { isDisabled: boolean; onAction(): void } | undefined;
}

const RowEditingContext = createContext<RowEditing>({ isBusy: false, editTarget: () => undefined });

export const useRowEditing = () => use(RowEditingContext);

export function EditRowButton({ row, fault }: { row: number; fault?: Fault }) {
  const target = useRowEditing().editTarget([row], undefined, fault);
  return target && <Button disabled={target.isDisabled} onClick={target.onAction}>{t`Edit row`}</Button>;
}

/** Lets everything inside it open rows of the table for correction. */
export function RowEditor({ table, children }: { table: Correctable; children: ReactNode }) {
  const [opened, setOpened] = useState<OpenedRows | null>(null);
  const { mapping, isBusy } = table;
  const editing = useMemo((): RowEditing => {
    const numbers = new Set(mapping.rows.map(({ row }) => row));
    const editTarget: RowEditing["editTarget"] = (rows, title, fault) =>
      numbers.has(rows.at(-1) ?? 0)
        ? { isDisabled: isBusy, onAction: () => setOpened({ rows, title, fault }) }
        : undefined;
    return { mapping, isBusy, editTarget };
  }, [mapping, isBusy]);
  return (
    <RowEditingContext value={editing}>
      {children}
      {opened && <RowsDialog table={table} {...opened} onClose={() => setOpened(null)} />}
    </RowEditingContext>
  );
}
