import { t } from "@lingui/core/macro";
import { Button } from "~/components/button";
import { Notice } from "~/components/states";
import { describeError } from "~/lib/problem";
import { findPushSupport, type PushSupport } from "~/lib/push";
import { usePush } from "./api";

/** The advice to show for each reason why push notifications are unavailable. */
const INSTEAD: Record<Exclude<PushSupport, "possible">, () => string> = {
  after_installing: () =>
    t`To get notifications, add this site to your home screen. For now, keep this page open to see when your order is ready.`,
  refused: () => t`Notifications are blocked in your browser. Keep this page open to see when your order is ready.`,
  needs_https: () =>
    t`Notifications require a secure (HTTPS) connection. Keep this page open to see when your order is ready.`,
  impossible: () => t`This browser doesn’t support notifications. Keep this page open to see when your order is ready.`,
};

/** Offers a push notification for when the order is ready. It is shown only after the guest has ordered. */
export function PushOffer() {
  const { told, begin, end } = usePush();
  const support = findPushSupport();
  if (support !== "possible") return <p className="aside">{INSTEAD[support]()}</p>;
  if (told.isPending) return null;
  const id = told.data ?? null;
  const error = begin.error ?? end.error;
  return (
    <div className="aside stack" data-testid="push-offer">
      {id === null ? (
        <Button wide disabled={begin.isPending} onClick={() => begin.mutate()}>
          {t`Notify me when it’s ready`}
        </Button>
      ) : (
        <>
          <p role="status">{t`We’ll notify you when it’s ready, even if you close this page.`}</p>
          <Button look="quiet" disabled={end.isPending} onClick={() => end.mutate(id)}>
            {t`Turn off notifications`}
          </Button>
        </>
      )}
      {error !== null && <Notice tone="warn">{describeFailure(error)}</Notice>}
    </div>
  );
}

/** Replaces the browser's own push errors, which mean nothing to a guest, with advice. */
function describeFailure(error: Error): string {
  return error instanceof DOMException
    ? t`We couldn’t turn on notifications. Keep this page open to see when your order is ready.`
    : describeError(error);
}
