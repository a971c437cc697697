import { t } from "@lingui/core/macro";
import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { confirmRestore, getRestore } from "~/client/sdk.gen";
import type { LockoutAnswer, RestoreAnswer } from "~/client/types.gen";
import { ConfirmButton } from "~/components/confirm-button";
import { showFailure } from "~/components/staff/failure-toast";
import { Section } from "~/components/staff/section";
import { Notice } from "~/components/states";
import { unwrap } from "~/lib/api";
import { useProfile } from "~/lib/session";
import { formatDayAndClock } from "~/lib/time";
import styles from "./last-restore.module.css";

function useRestore(): RestoreAnswer | undefined {
  const enabled = useProfile().data?.is_pin_session === false;
  return useQuery({ queryKey: ["restore"], queryFn: () => unwrap(getRestore()), enabled }).data;
}

function describeLockout({ reason, display_name: name, email, bar_name: bar }: LockoutAnswer): string {
  const who = `${name} (${email})`;
  return {
    password_changed: t`${who} changed their password, and needs a reset link from an administrator.`,
    email_changed: t`${who} changed their email address. An administrator can enable the account.`,
    account_deleted: t`${who} deleted their account. An administrator can enable it and send a reset link.`,
    account_disabled: t`${who} was disabled. An administrator can enable the account.`,
    administrator_demoted: t`${who} is no longer an administrator.`,
    staff_removed: t`${who} was removed from ${bar}. An owner can invite them again.`,
    staff_demoted: t`${who} is no longer an owner of ${bar}.`,
    last_owner_removed: t`${who} handed ${bar} over to a newer account. An administrator can enable theirs.`,
    pin_changed: t`${who} must set a new PIN at ${bar}.`,
    bar_suspended: t`${bar} was suspended. An administrator can resume it.`,
  }[reason];
}

function Lockouts({ restore }: { restore: RestoreAnswer }) {
  return (
    <>
      {restore.lockouts.length > 0 && (
        <>
          <p>{t`Access that ended after the restore point has not come back:`}</p>
          <ul className={styles.lockouts}>
            {restore.lockouts.map((lockout, place) => (
              <li key={place}>{describeLockout(lockout)}</li>
            ))}
          </ul>
        </>
      )}
      {restore.is_archive_incomplete && (
        <p>{t`Some later changes couldn’t be read. Check who has access, and which receipt number was issued last.`}</p>
      )}
    </>
  );
}

/** Tells staff that a restored site sends nothing yet. Owners and administrators can confirm it. */
export function RestoreNotice() {
  const restore = useRestore();
  const queryClient = useQueryClient();
  const confirm = useMutation({
    mutationFn: () => unwrap(confirmRestore()),
    onError: showFailure,
    onSuccess: () => queryClient.invalidateQueries({ queryKey: ["me"] }),
  });
  return (
    <aside className={styles.notice} aria-label={t`Restored from a backup`}>
      <Notice tone="warn">
        <p>
          <strong>{t`Restored from a backup`}</strong>
        </p>
        <p>{t`No webhooks, email, push messages or alerts are sent until an owner confirms that this is the real bar and not a test copy.`}</p>
        {restore?.may_confirm === true && (
          <>
            <Lockouts restore={restore} />
            <ConfirmButton
              label={t`This is the real bar`}
              disabled={confirm.isPending}
              question={t`Start sending messages?`}
              answer={t`Start sending`}
              onConfirm={() => confirm.mutate()}
            >
              {t`Waiting webhooks and alerts go out now, and this can’t be undone. Don’t do this on a test copy.`}
            </ConfirmButton>
          </>
        )}
      </Notice>
    </aside>
  );
}

/** Keeps the lockouts at hand for administrators once the notice is gone. */
export function LastRestore() {
  const restore = useRestore();
  const isHeld = useProfile().data?.is_sending_held === true;
  if (restore?.restored_to == null || isHeld) return null;
  const time = formatDayAndClock(restore.restored_to);
  return (
    <Section title={t`Restored from a backup`}>
      <p>{t`Restore point: ${time}`}</p>
      <Lockouts restore={restore} />
    </Section>
  );
}
