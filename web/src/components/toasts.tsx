import { lazy, Suspense } from "react";
import { createStore, useStore } from "~/lib/store";

export interface ToastOptions {
  isBad?: boolean;
  /** A button in the toast, such as "Undo". */
  action?: { label: string; onPress(): void };
}

const loadRegion = () => import("~/components/toast-region");
const Region = lazy(loadRegion);
const isNeeded = createStore(false);

/** Shows a message for a few seconds in place of the last one, and announces it without moving the focus. */
export function showToast(text: string, options: ToastOptions = {}): void {
  isNeeded.set(true);
  void loadRegion().then(({ toasts }) => toasts.show({ text, ...options }));
}

export function Toasts() {
  return useStore(isNeeded) ? (
    <Suspense>
      <Region />
    </Suspense>
  ) : null;
}
