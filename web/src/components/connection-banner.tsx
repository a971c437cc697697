import { t } from "@lingui/core/macro";
import { lazy, Suspense } from "react";
import { useIsConnectionLost } from "~/lib/connection";
import styles from "./connection-banner.module.css";

const describeLoss = () => t`Reconnecting… This page may be out of date.`;

// This chunk is needed while offline. Unless the service worker has cached it, the banner omits the age.
const Age = lazy(() =>
  import("~/components/connection-age").then(
    ({ ConnectionAge }) => ({ default: ConnectionAge }),
    () => ({ default: describeLoss }),
  ),
);

/** Shows that the page is reconnecting, and how old its data is. It disappears when the connection returns. */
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
