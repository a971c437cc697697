import { t } from "@lingui/core/macro";
import { Link } from "@tanstack/react-router";
import { Icon } from "~/components/icon";
import { useUnreadCount } from "./api";
import styles from "./inbox.module.css";

/** A link to the inbox, with the number of unread notifications. */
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
