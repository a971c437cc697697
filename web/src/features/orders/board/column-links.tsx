import { t } from "@lingui/core/macro";
import type { ReactNode, RefObject } from "react";
import { Button } from "~/components/button";
import type { Order } from "./api";
import { COLUMNS, isIn, titleOf } from "./columns";
import styles from "./board.module.css";

interface ColumnLinksProps {
  orders: readonly Order[];
  board: RefObject<HTMLElement | null>;
  children: ReactNode;
}

/** The count of each column, and a link to it, for a screen that shows one column at a time. */
export function ColumnLinks({ orders, board, children }: ColumnLinksProps) {
  return (
    <nav className={styles.columnLinks} aria-label={t`Columns`}>
      {COLUMNS.map((column, index) => {
        const title = titleOf(column);
        const count = orders.filter((order) => isIn(column, order)).length;
        return (
          <Button key={column.phase} onClick={() => board.current?.children[index]?.scrollIntoView()}>
            {t`${title} ${count}`}
          </Button>
        );
      })}
      {children}
    </nav>
  );
}
