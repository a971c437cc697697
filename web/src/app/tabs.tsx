import { t } from "@lingui/core/macro";
import { Link } from "@tanstack/react-router";
import { useDestinations } from "~/app/use-destinations";
import { Icon } from "~/components/icon";
import styles from "./tabs.module.css";

/** The bottom navigation bar on a phone. */
export function Tabs() {
  const destinations = useDestinations();
  if (destinations.length === 0) return null;
  return (
    <nav aria-label={t`Bottom navigation`} className={styles.tabs}>
      {destinations.map(({ label, icon, link }) => (
        <Link key={label} {...link} className={styles.tab}>
          <Icon name={icon} sizePx={22} />
          {label}
        </Link>
      ))}
    </nav>
  );
}
