import { t } from "@lingui/core/macro";
import type { ReactNode } from "react";
import { Icon } from "~/components/icon";
import styles from "./stale-notice.module.css";

/** For what a `StaleNotice` is about: takes its colours away. */
export const staleClass = (isStale: boolean) => (isStale ? styles.stale : "");

/** Says on a live page, large enough to be seen from across the bar, that it is not live now, and what follows. */
export function StaleNotice({ children }: { children: ReactNode }) {
  return (
    <div role="status" className={styles.notice} data-testid="stale-notice">
      <Icon name="warning" sizePx={32} />
      <p>
        <strong>{t`Not connected`}</strong>
        {children}
      </p>
    </div>
  );
}
