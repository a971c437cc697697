import { lazy, Suspense, type ReactNode } from "react";

export interface DialogProps {
  title: string;
  /** Hides the title visually, for content that shows it anyway. */
  hasHiddenTitle?: boolean;
  onClose(): void;
  children: ReactNode;
}

const loadSheet = () => import("~/components/dialog-sheet");
const Sheet = lazy(loadSheet);

/** Preloads the dialog code, which is not part of the first view. */
export function prepareDialogs(): void {
  void loadSheet().catch(() => undefined); // Opening a dialog retries the download.
}

/** A modal dialog. It is a bottom sheet on a phone, and centred on larger screens. */
export function Dialog(props: DialogProps) {
  return (
    <Suspense>
      <Sheet {...props} />
    </Suspense>
  );
}
