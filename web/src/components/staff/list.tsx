import type { HTMLAttributes, ReactNode } from "react";
import { guardTaps } from "~/lib/tap-guard";
import { ActionMenu, forwardRowClick, RowTitle, type Actions, type RowTarget } from "./actions";
import { Hint } from "./section";
import styles from "./list.module.css";
import section from "./section.module.css";

/** A card of `ListRow`s. It is hidden while it has none. */
export function List(props: HTMLAttributes<HTMLUListElement>) {
  return <ul {...props} ref={guardTaps} className={`${section.card} ${styles.list}`} />;
}

interface ListRowProps extends HTMLAttributes<HTMLLIElement> {
  title: string;
  /** `Pill`s to show after the title. */
  badge?: ReactNode;
  /** The row's second line. */
  detail?: ReactNode;
  /** A picture or an icon to show before the title. */
  start?: ReactNode;
  /** An amount, or at most one button, to show at the end of the row. */
  end?: ReactNode;
  /** Makes the whole row a link or a button. */
  target?: RowTarget | false | undefined;
  menu?: Actions | undefined;
}

/** One item of a `List`. `aria-current` highlights it, and `children` go below it. */
export function ListRow({ title, badge, detail, start, end, target, menu, children, ...rest }: ListRowProps) {
  return (
    // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/no-noninteractive-element-interactions -- the keyboard uses the title
    <li {...rest} className={styles.row} onClick={forwardRowClick}>
      {start}
      <div className={styles.main}>
        <RowTitle target={target}>
          <bdi>{title}</bdi> {badge}
          {detail && <Hint>{detail}</Hint>}
        </RowTitle>
      </div>
      <div className={styles.end}>
        {end}
        {menu && <ActionMenu name={title} actions={menu} />}
      </div>
      <div className={styles.below}>{children}</div>
    </li>
  );
}
