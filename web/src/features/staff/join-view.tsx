import { t } from "@lingui/core/macro";
import { Button } from "~/components/button";
import { Notice } from "~/components/states";
import { describeError } from "~/lib/problem";
import { useJoin } from "./api";
import styles from "./staff.module.css";

/** Accepting an invitation to a bar's staff. */
export function JoinView({ bar, code, onDone }: { bar: string; code: string; onDone(): void }) {
  const join = useJoin(bar);
  return (
    <div className={styles.staff}>
      <p>{t`You’ve been invited to join this bar’s staff. You’ll be able to manage orders and stock.`}</p>
      {join.isError && <Notice tone="bad">{describeError(join.error)}</Notice>}
      <Button
        look="primary"
        large
        wide
        disabled={join.isPending}
        onClick={() => join.mutate(code, { onSuccess: onDone })}
      >
        {join.isPending ? t`Joining…` : t`Join the staff`}
      </Button>
    </div>
  );
}
