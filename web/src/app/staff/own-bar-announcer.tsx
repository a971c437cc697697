import { ButtonLink } from "~/components/button";
import { WhileUnlocked } from "~/features/bars/staff/idle-lock";
import { useProfile } from "~/lib/session";
import { Announcer } from "./announcer";
import styles from "./announcer.module.css";
import { lastWorkBar } from "./last-bar";
import { describeWaiting, useWaiting } from "./waiting";

/** Announces new orders on pages without the staff navigation, for the bar that this device last worked at. */
export function OwnBarAnnouncer() {
  const profile = useProfile().data;
  const bar = lastWorkBar();
  if (bar === null || !profile?.bars.some(({ id, slug }) => bar === slug || bar === id)) return null;
  const parts = (
    <>
      <Announcer bar={bar} />
      <WaitingLinks bar={bar} />
    </>
  );
  return profile.is_pin_session ? <WhileUnlocked bar={bar}>{parts}</WhileUnlocked> : parts;
}

function WaitingLinks({ bar }: { bar: string }) {
  const { orders = [], bills = [] } = useWaiting(bar);
  return (
    <div className={styles.links}>
      {orders.length > 0 && (
        <ButtonLink look="primary" to="/work/$bar" params={{ bar }}>
          {describeWaiting("orders", orders.length)}
        </ButtonLink>
      )}
      {bills.length > 0 && (
        <ButtonLink to="/work/$bar/tabs" params={{ bar }}>
          {describeWaiting("bills", bills.length)}
        </ButtonLink>
      )}
    </div>
  );
}
