import { t } from "@lingui/core/macro";
import { lazy, Suspense } from "react";
import { useIsConnectionLost } from "~/lib/connection";
import styles from "./connection-banner.module.css";

const describeLoss = () => t`Reconnecting… This page may be out of date.`;

// Needed when there may be no network to load it from: the service worker has it, or it is done without.
const Age = lazy(() =>
  import("~/components/connection-age").then(
    ({ ConnectionAge }) => ({ default: ConnectionAge }),
    () => ({ default: describeLoss }),
  ),
);

/** Says that the page has lost the bar and is on it, and how old the page is. Goes away by itself. */
export function ConnectionBanner() {
  const isLost = useIsConnectionLost();
  return (
    <div role="status" aria-live="polite">
      {isLost && (
        <p id="connection-banner" className={styles.banner} data-testid="connection-banner">
          <span className={styles.dot} aria-hidden="true" />
          <Suspense fallback={describeLoss()}>
            <Age />
          </Suspense>
        </p>
      )}
    </div>
  );
}
