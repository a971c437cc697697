import { t } from "@lingui/core/macro";
import { useQueryClient } from "@tanstack/react-query";
import { useEffect, type ReactNode } from "react";
import { reportRegisterActivity } from "~/client/sdk.gen";
import { Page } from "~/components/page";
import { Skeleton } from "~/components/states";
import { unwrap } from "~/lib/api";
import { useRegisterSetup } from "~/lib/register-setup";
import { Colleagues } from "./colleagues";

const REPORT_EVERY_MS = 10_000; // A third of the shortest idle time.
const USES = ["pointerdown", "keydown", "wheel"] as const;

/** Reports user activity to the server. A refusal means that the session has already locked. */
function useActivityReports(bar: string, isOn: boolean): void {
  const queryClient = useQueryClient();
  useEffect(() => {
    if (!isOn) return undefined;
    const queryKey = ["register", bar];
    const stop = new AbortController();
    let reportedAt = -Infinity;
    const report = () => {
      if (performance.now() - reportedAt < REPORT_EVERY_MS) return;
      reportedAt = performance.now();
      unwrap(reportRegisterActivity({ path: { bar } })).then(
        (setup) => queryClient.setQueryData(queryKey, setup),
        () => queryClient.invalidateQueries({ queryKey }),
      );
    };
    for (const use of USES) addEventListener(use, report, { capture: true, passive: true, signal: stop.signal });
    return () => stop.abort();
  }, [bar, isOn, queryClient]);
}

interface IdleLockProps {
  bar: string;
  /** The control for signing in with a password instead. */
  signOut: ReactNode;
  children: ReactNode;
}

function useLock(bar: string) {
  const { data, dataUpdatedAt, isLoading, failureCount, refetch } = useRegisterSetup(bar);
  const leftS = data?.locks_in_s ?? null;
  useActivityReports(bar, leftS !== null && leftS > 0);
  useEffect(() => {
    if (!leftS) return undefined;
    const timer = setTimeout(() => void refetch(), dataUpdatedAt + 1_000 * leftS - Date.now());
    return () => clearTimeout(timer);
  }, [leftS, dataUpdatedAt, refetch]);
  // Without a connection no PIN can be checked, so the pages stay usable.
  return { isUnknown: isLoading && failureCount === 0, isLocked: leftS === 0 };
}

/** For a session that was opened by PIN: shows `children` until the server locks it. */
export function WhileUnlocked({ bar, children }: Omit<IdleLockProps, "signOut">) {
  const { isUnknown, isLocked } = useLock(bar);
  return isUnknown || isLocked ? null : children;
}

/** For a session that was opened by PIN: shows the lock screen instead of `children` once the server has locked it. */
export function IdleLock({ bar, signOut, children }: IdleLockProps) {
  const { isUnknown, isLocked } = useLock(bar);
  if (isUnknown)
    return (
      <Page title={t`My bar`}>
        <Skeleton rows={4} label={t`Loading your bar`} />
      </Page>
    );
  if (!isLocked) return children;
  return (
    <Page title={t`Locked`} width="narrow">
      <div className="stack">
        <p>{t`Choose your name and enter your PIN.`}</p>
        <Colleagues bar={bar}>{signOut}</Colleagues>
      </div>
    </Page>
  );
}
