import { t } from "@lingui/core/macro";
import {
  UNSTABLE_Toast as Toast,
  UNSTABLE_ToastContent as ToastContent,
  UNSTABLE_ToastQueue as ToastQueue,
  UNSTABLE_ToastRegion as ToastRegion,
} from "react-aria-components/Toast";
import { AriaLocale } from "~/components/aria-locale";
import { Icon } from "~/components/icon";
import type { ToastOptions } from "~/components/toasts";
import styles from "./toasts.module.css";

interface Message extends ToastOptions {
  text: string;
}

const SHOWN_MS = 5_000; // React Aria pauses the timer while a toast is hovered or focused.
const WITH_ACTION_SHOWN_MS = 8_000;

function createToasts() {
  const queue = new ToastQueue<Message>();
  return {
    queue,
    show(message: Message) {
      for (const { key } of queue.visibleToasts) queue.close(key);
      queue.add(message, { timeout: message.action === undefined ? SHOWN_MS : WITH_ACTION_SHOWN_MS });
    },
  };
}

export const toasts = createToasts();

export default function Region() {
  return (
    <AriaLocale>
      <ToastRegion queue={toasts.queue} className={styles.place ?? ""} aria-label={t`Messages`}>
        {({ toast }) => <Shown toast={toast} />}
      </ToastRegion>
    </AriaLocale>
  );
}

function Shown({ toast }: { toast: ToastQueue<Message>["visibleToasts"][number] }) {
  const { text, isBad = false, action } = toast.content;
  return (
    <Toast toast={toast} className={`${styles.toast} ${isBad ? styles.bad : ""}`}>
      <ToastContent className={styles.text ?? ""} onClick={() => toasts.queue.close(toast.key)}>
        <Icon name={isBad ? "warning" : "check"} sizePx={18} />
        <span>{text}</span>
      </ToastContent>
      {action !== undefined && (
        <button
          type="button"
          className={styles.action}
          onClick={() => {
            action.onPress();
            toasts.queue.close(toast.key);
          }}
        >
          {action.label}
        </button>
      )}
    </Toast>
  );
}
