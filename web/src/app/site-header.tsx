import { t } from "@lingui/core/macro";
import { Link } from "@tanstack/react-router";
import { Suspense } from "react";
import { ConnectionBanner } from "~/components/connection-banner";
import { Icon } from "~/components/icon";
import { toggleTheme, useTheme } from "~/lib/theme";
import { lazyOptional } from "~/lib/lazy-optional";
import { useAccount } from "~/lib/session";
import { Brand } from "~/app/brand";
import { LanguageChoice } from "~/app/language-choice";
import { useDestinations } from "~/app/use-destinations";
import styles from "./site-header.module.css";

// The bell is lazy-loaded, because guests who only view the menu do not need it.
const Bell = lazyOptional(async () => (await import("~/features/notifications/inbox/bell")).Bell);

export function SiteHeader() {
  const destinations = useDestinations();
  const account = useAccount();
  const theme = useTheme();
  return (
    <header className={styles.header}>
      <ConnectionBanner />
      <div className={styles.bar}>
        <Brand />
        {destinations.length > 0 && (
          <nav aria-label={t`Main`} className={styles.nav}>
            {destinations.map(({ label, link }) => (
              <Link key={label} {...link} className={styles.link}>
                {label}
              </Link>
            ))}
          </nav>
        )}
        <div id="staff-nav" className={styles.slot} />
        <span className={styles.end}>
          {account !== null && (
            <Suspense>
              <Bell />
            </Suspense>
          )}
          {account?.role === "merchant" && (
            <Link to="/profile" className={styles.who} aria-label={t`Profile: ${account.display_name}`}>
              <Icon name="person" />
            </Link>
          )}
          <LanguageChoice />
          <button
            type="button"
            className={styles.theme}
            aria-label={theme === "dark" ? t`Switch to light mode` : t`Switch to dark mode`}
            onClick={toggleTheme}
          >
            <Icon name={theme === "dark" ? "sun" : "moon"} />
          </button>
        </span>
      </div>
    </header>
  );
}
