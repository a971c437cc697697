import { t } from "@lingui/core/macro";
import { Link } from "@tanstack/react-router";
import { Icon } from "~/components/icon";
import { Page } from "~/components/page";
import { Redirect } from "~/components/redirect";
import { EmptyState, ErrorState, Skeleton } from "~/components/states";
import { useBars } from "./api";
import styles from "./bar-list.module.css";

/** Where are you tonight? Goes straight in where there is only one bar. */
export function BarList() {
  const bars = useBars();
  const [only, ...others] = bars.data ?? [];

  if (only !== undefined && others.length === 0) return <Redirect to="/bars/$bar" params={{ bar: only.slug }} />;
  return (
    <Page title={t`Where are you tonight?`}>
      {bars.isPending && <Skeleton rows={3} label={t`Loading bars`} />}
      {bars.isError && bars.data === undefined && <ErrorState error={bars.error} onRetry={() => void bars.refetch()} />}
      {bars.data?.length === 0 && (
        <EmptyState title={t`No bars yet`} action={<Link to="/work">{t`Set up my bar`}</Link>}>
          <p>{t`Bars will appear here once they’re set up.`}</p>
        </EmptyState>
      )}
      <ul className={styles.bars}>
        {bars.data?.map((bar) => (
          <li key={bar.id}>
            <Link to="/bars/$bar" params={{ bar: bar.slug }} className={styles.bar}>
              <span className={styles.name}>{bar.name}</span>
              <Icon name="arrow" />
            </Link>
          </li>
        ))}
      </ul>
    </Page>
  );
}
