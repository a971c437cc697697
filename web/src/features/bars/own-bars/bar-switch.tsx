import { t } from "@lingui/core/macro";
import { Link, useRouter } from "@tanstack/react-router";
import { samePageAt } from "./same-page";
import styles from "./bar-switch.module.css";

interface BarSwitchProps {
  /** The bar's slug or id, as it appears in the URL. */
  bar: string;
  bars: readonly { id: string; slug: string; name: string }[];
}

/** Switches to the same page of another bar. */
export function BarSwitch({ bar, bars }: BarSwitchProps) {
  const router = useRouter();
  const current = bars.find(({ id, slug }) => bar === slug || bar === id);
  return (
    <nav className={styles.place} aria-label={t`Your bars`}>
      <select
        aria-label={t`Bar`}
        value={current?.slug}
        onChange={(event) => router.history.push(samePageAt(router.state.location.pathname, event.currentTarget.value))}
      >
        {bars.map(({ slug, name }) => (
          <option key={slug} value={slug}>
            {name}
          </option>
        ))}
      </select>
      <Link to="/work" className={styles.all}>
        {t`All bars today`}
      </Link>
    </nav>
  );
}
