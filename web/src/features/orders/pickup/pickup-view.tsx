import { t } from "@lingui/core/macro";
import { useEffect } from "react";
import { Icon } from "~/components/icon";
import { Main, useDocumentTitle } from "~/components/page";
import { StaleNotice, staleClass } from "~/components/stale-notice";
import { ErrorState } from "~/components/states";
import { useBar } from "~/lib/bar";
import { playChime, prepareChime, useIsChimeMuted } from "~/lib/chime";
import { useArrivals } from "~/lib/order-arrivals";
import { SCREEN_HEARTBEAT_MS, useIsStale } from "~/lib/use-is-stale";
import { useWakeLock } from "~/lib/wake-lock";
import { usePickup } from "./api";
import styles from "./pickup.module.css";

const CALLED_MS = 15_000; // Long enough for a guest to notice.

/**
 * The pickup screen, which shows guests the orders in progress and ready. It runs unattended; its only interaction is
 * one tap to enable sound.
 */
export function PickupView({ bar }: { bar: string }) {
  const pickup = usePickup(bar);
  const isStale = useIsStale(pickup, SCREEN_HEARTBEAT_MS);
  const name = useBar(bar).data?.name ?? "";
  const called = useArrivals(pickup.data?.ready, CALLED_MS, playChime);
  const isMuted = useIsChimeMuted();
  useEffect(prepareChime, []);
  useWakeLock(true);
  useDocumentTitle(t`Ready for pickup`);

  return (
    <Main width="full">
      {isStale && (
        <div className={styles.stale}>
          <StaleNotice>{t`This screen is out of date. Ask at the bar about your order.`}</StaleNotice>
        </div>
      )}
      <div className={`${styles.screen} ${staleClass(isStale)}`} data-testid="pickup">
        <h1 className={styles.bar}>{name}</h1>
        {pickup.isError && pickup.data === undefined ? (
          <ErrorState error={pickup.error} onRetry={() => void pickup.refetch()} />
        ) : (
          <>
            <Numbers title={t`Preparing`} numbers={pickup.data?.making ?? []} />
            <Numbers title={t`Ready for pickup`} numbers={pickup.data?.ready ?? []} called={called} isReady />
          </>
        )}
        <p role="status" aria-live="polite" className="visually-hidden">
          {called.map((number) => t`Order ${number} is ready.`).join(" ")}
        </p>
        {isMuted && (
          <p className={styles.hint}>
            {t`Tap anywhere to turn on sound for ready orders.`}{" "}
            {!isSecureContext && t`This screen may go to sleep: keeping it on requires HTTPS.`}
          </p>
        )}
      </div>
    </Main>
  );
}

/** Chooses the largest size that fits, because the numbers are read from across the room. */
function sizeOf(count: number): "huge" | "large" | "small" {
  if (count > 20) return "small";
  return count > 6 ? "large" : "huge";
}

const NOBODY: readonly number[] = [];

interface NumbersProps {
  title: string;
  numbers: readonly number[];
  called?: readonly number[];
  isReady?: boolean;
}

function Numbers({ title, numbers, called = NOBODY, isReady = false }: NumbersProps) {
  return (
    <section className={isReady ? styles.ready : styles.making} aria-label={title}>
      <h2 className={styles.title}>
        {isReady && <Icon name="check" sizePx={44} />}
        {title}
      </h2>
      <ul className={styles.numbers} data-size={sizeOf(numbers.length)}>
        {numbers.map((number) => (
          <li key={number} className="number" data-called={called.includes(number)}>
            {number}
          </li>
        ))}
      </ul>
    </section>
  );
}
