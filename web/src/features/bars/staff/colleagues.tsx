import { t } from "@lingui/core/macro";
import { useState, type ReactNode } from "react";
import { Button } from "~/components/button";
import { ErrorState, Skeleton } from "~/components/states";
import { useRegisterSetup } from "~/lib/register-setup";
import { useAccount } from "~/lib/session";
import { PinPad } from "./pin-pad";

interface ColleaguesProps {
  bar: string;
  onDone?: () => void;
  /** Rendered below the list of names. */
  children?: ReactNode;
}

/** Lists who can take over the device, then asks for that person's PIN. */
export function Colleagues({ bar, onDone, children }: ColleaguesProps) {
  const ownId = useAccount()?.id;
  const { data, error, refetch } = useRegisterSetup(bar);
  const [chosenId, setChosenId] = useState("");
  if (data === undefined)
    return error ? (
      <ErrorState error={error} onRetry={() => void refetch()} />
    ) : (
      <Skeleton rows={2} label={t`Loading staff`} />
    );
  // The current user is listed if they need their PIN to unlock the device or to enable its lock.
  const needsOwnPin = data.lock_after_s > 0 && !data.locks_in_s;
  const listed = data.staff.filter(({ account_id }) => needsOwnPin || account_id !== ownId);
  const chosen = listed.find(({ account_id }) => account_id === chosenId);
  if (chosen !== undefined)
    return (
      <div className="stack">
        <PinPad bar={bar} cashier={chosen} onRefused={refetch} onDone={onDone} />
        <Button look="quiet" wide onClick={() => setChosenId("")}>{t`Back`}</Button>
      </div>
    );
  return (
    <div className="stack">
      {listed.map(({ account_id: id, display_name: name, pin_attempts_left: left }) => (
        <Button key={id} large wide disabled={left === null} onClick={() => setChosenId(id)}>
          {left === null ? t`${name} (no PIN)` : name}
        </Button>
      ))}
      {children}
    </div>
  );
}
