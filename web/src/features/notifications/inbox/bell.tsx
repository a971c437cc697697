import { t } from "@lingui/core/macro";
import { Link } from "@tanstack/react-router";
import { Icon } from "~/components/icon";
import { useUnreadCount } from "./api";
import styles from "./inbox.module.css";

/** Leads to the inbox, and says how many notifications nobody has read. */
export function Bell() {
  const unread = useUnreadCount();
  return (
    <Link
      to="/notifications"
      className={styles.bell}
      aria-label={unread === 0 ? t`Notifications` : t`Notifications, ${unread} unread`}
    >
      <Icon name="bell" />
      {unread > 0 && (
        <span className={styles.count} aria-hidden="true">
          {unread > 9 ? "9+" : unread}
        </span>
      )}
    </Link>
  );
}
