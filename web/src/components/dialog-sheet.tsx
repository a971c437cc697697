import { t } from "@lingui/core/macro";
import { useEffect, useLayoutEffect, useRef, type RefObject } from "react";
import { Dialog as AriaDialog } from "react-aria-components/Dialog";
import { Modal, ModalOverlay } from "react-aria-components/Modal";
import { AriaLocale } from "~/components/aria-locale";
import type { DialogProps } from "~/components/dialog";
import { Icon } from "~/components/icon";
import { guardClosingSheet } from "~/lib/double-tap";
import styles from "./dialog.module.css";

/** Returns the focus to the dialog when the focused element is removed or disabled, such as a "Remove photo" button.
 * Otherwise key presses would go to the page below, and Escape would not close the dialog. */
function useFocusKept(sheet: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const observer = new MutationObserver(() => {
      const isLost = document.activeElement?.matches("body, :disabled") && sheet.current?.closest("[inert]") === null;
      if (isLost) sheet.current?.focus();
    });
    if (sheet.current !== null)
      observer.observe(sheet.current, { childList: true, subtree: true, attributeFilter: ["disabled"] });
    return () => observer.disconnect();
  }, [sheet]);
}

/** Guards what lies beneath when the sheet closes, unless the user dismissed it with the returned function. */
function useGuardedClose(sheet: RefObject<HTMLElement | null>, onClose: () => void): () => void {
  const isDismissed = useRef(false);
  useLayoutEffect(() => {
    const guard = () => {
      const frame = sheet.current?.parentElement;
      if (frame && !isDismissed.current) guardClosingSheet(frame);
    };
    return guard;
  }, [sheet]);
  return () => {
    isDismissed.current = true;
    onClose();
  };
}

interface SheetProps extends DialogProps {
  /** A ref to the overlay. Setting `data-leaving` on it hides the dialog before it is closed. */
  scrim?: RefObject<HTMLDivElement | null>;
}

/** The dialog itself. React Aria traps the focus, closes it on Escape or a tap outside, and restores the focus. */
export default function DialogSheet({ title, hasHiddenTitle = false, scrim, onClose, children }: SheetProps) {
  const sheet = useRef<HTMLElement>(null);
  useFocusKept(sheet);
  const dismiss = useGuardedClose(sheet, onClose);
  return (
    <AriaLocale>
      <ModalOverlay isOpen isDismissable className={styles.scrim ?? ""} ref={scrim} onOpenChange={dismiss}>
        <Modal className={styles.dialog ?? ""}>
          <AriaDialog ref={sheet} aria-label={title} className={styles.sheet ?? ""}>
            <header className={styles.header}>
              <h2 className={hasHiddenTitle ? "visually-hidden" : styles.title}>{title}</h2>
              <button type="button" className={styles.close} aria-label={t`Close`} onClick={dismiss}>
                <Icon name="close" />
              </button>
            </header>
            {children}
          </AriaDialog>
        </Modal>
      </ModalOverlay>
    </AriaLocale>
  );
}
