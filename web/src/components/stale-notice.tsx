import { t } from "@lingui/core/macro";
import type { ReactNode } from "react";
import { Icon } from "~/components/icon";
import styles from "./stale-notice.module.css";

/** Returns the class that greys out stale content next to a `StaleNotice`. */
export const staleClass = (isStale: boolean) => (isStale ? styles.stale : "");

/** A "Not connected" warning for live pages, large enough to read across the bar. `children` explain the effect. */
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
