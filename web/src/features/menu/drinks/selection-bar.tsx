import { plural, t } from "@lingui/core/macro";
import type { ReactNode } from "react";
import { Button } from "~/components/button";
import type { Product } from "./api";
import styles from "./drinks.module.css";

/** The ticked drinks in menu order, including those that the search currently leaves out. */
export interface Selection {
  products: readonly Product[];
  /** Leaves selection mode. */
  close(): void;
}

interface SelectionBarProps {
  count: number;
  /** Whether every drink that the search shows is ticked. */
  isAllSelected: boolean;
  onSelectAll(isSelected: boolean): void;
  /** The buttons that act on the selection. */
  children: ReactNode;
}

/** Stays at the bottom of the screen while drinks are being selected. */
export function SelectionBar({ count, isAllSelected, onSelectAll, children }: SelectionBarProps) {
  return (
    <div role="group" aria-label={t`Selected drinks`} className={styles.selectionBar}>
      <div>
        <strong role="status">{plural(count, { one: "# selected", other: "# selected" })}</strong>
        <Button look="quiet" onClick={() => onSelectAll(!isAllSelected)}>
          {isAllSelected ? t`Deselect all` : t`Select all`}
        </Button>
      </div>
      <div>{children}</div>
    </div>
  );
}
