import { t } from "@lingui/core/macro";
import { ButtonLink } from "~/components/button";
import { Notice } from "~/components/states";
import { useStore } from "~/lib/store";
import styles from "../tabs.module.css";
import { useSending } from "./api";
import { ticketAt } from "./ticket";

/** A banner on the other staff pages that keeps retrying an unconfirmed sale and reports a refusal. */
export function UnsentStrip({ bar }: { bar: string }) {
  const { refusal } = useStore(ticketAt(bar));
  if (!useSending(bar) && refusal === undefined) return null;
  return (
    <div className={styles.strip}>
      <Notice tone="warn">
        <p>{refusal ?? t`Reconnecting. This sale will be recorded only once, so don’t ring it up again.`}</p>
        <ButtonLink to="/work/$bar/register" params={{ bar }}>{t`Current sale`}</ButtonLink>
      </Notice>
    </div>
  );
}
