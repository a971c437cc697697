import { t } from "@lingui/core/macro";
import { Link } from "@tanstack/react-router";
import { ButtonLink } from "~/components/button";
import { Icon } from "~/components/icon";
import { Page } from "~/components/page";
import { Redirect } from "~/components/redirect";
import { EmptyState, ErrorState, Skeleton } from "~/components/states";
import { useProfile } from "~/lib/session";
import { useBars } from "./api";
import styles from "./bar-list.module.css";

/** Lets a guest choose a bar. If there is only one, it redirects there. */
export function BarList() {
  const bars = useBars();
  const profile = useProfile();
  // Staff also see their own unlisted bars.
  const unlisted = profile.data?.bars.filter(({ id }) => !bars.data?.some((bar) => bar.id === id)) ?? [];
  const all = bars.data === undefined || profile.isLoading ? undefined : [...unlisted, ...bars.data];
  const [only, ...others] = all ?? [];

  if (only !== undefined && others.length === 0) return <Redirect to="/bars/$bar" params={{ bar: only.slug }} />;
  return (
    <Page title={t`Where are you tonight?`}>
      {(bars.isPending || profile.isLoading) && <Skeleton rows={3} label={t`Loading bars`} />}
      {bars.isError && bars.data === undefined && <ErrorState error={bars.error} onRetry={() => void bars.refetch()} />}
      {all?.length === 0 && (
        <EmptyState title={t`No public bars here`}>
          <p>{t`To order, scan your host’s QR code or open their link.`}</p>
        </EmptyState>
      )}
      <ul className={styles.bars}>
        {all?.map((bar) => (
          <li key={bar.id}>
            <Link to="/bars/$bar" params={{ bar: bar.slug }} className={styles.bar}>
              <span className={styles.name}>{bar.name}</span>
              <Icon name="arrow" />
            </Link>
          </li>
        ))}
      </ul>
      {all !== undefined && profile.data === undefined && (
        <p className="aside">
          <ButtonLink to="/register" search={{ next: "/work" }}>{t`Set up my bar`}</ButtonLink>
        </p>
      )}
    </Page>
  );
}
