import { plural, t } from "@lingui/core/macro";
import { createContext, lazy, Suspense, useCallback, useEffect, useState, type ReactNode } from "react";
import { Icon } from "~/components/icon";
import { useIsHome } from "~/lib/bar-kind";
import { useIsOwner } from "~/lib/session";
import { useDismissals } from "./dismissals";
import { useToCheck, withoutDismissed } from "./ranked-api";
import styles from "./to-check.module.css";

const RankedList = lazy(() => import("./ranked-list"));

export interface ToCheckProps {
  bar: string;
  /** Shows the line only while labels are incomplete, where it would otherwise appear between two taps. */
  isOnlyIfHidden?: boolean | undefined;
}

/** A page's one line of notices. It counts an owner's open questions, says what guests miss, and opens the list. */
export function ToCheck(props: ToCheckProps) {
  return useIsOwner(props.bar) && <OwnersLine key={props.bar} {...props} />;
}

/** The button that opens the list. It names the worst effect of the open questions. */
function OwnersLine({ bar, isOnlyIfHidden }: ToCheckProps) {
  const listed = useToCheck(bar).data;
  const { dismissed, dismiss } = useDismissals(bar);
  const [isOpen, setIsOpen] = useState(false);
  if (listed === undefined) return null;
  const items = withoutDismissed(listed.items, dismissed);
  const [count, hiddenCount] = [items.length, listed.hidden_drink_count];
  const mentionCount = items.filter((item) => item.mention).length;
  if (isOpen && count === 0) setIsOpen(false);
  if (count === 0) return null;
  const effect =
    hiddenCount > 0
      ? plural(hiddenCount, { one: "Allergy filters hide # drink.", other: "Allergy filters hide # drinks." })
      : mentionCount > 0
        ? plural(mentionCount, { one: "# drink’s label is incomplete.", other: "# drinks’ labels are incomplete." })
        : items.some(({ type }) => type === "uncounted") && t`Uncounted stock shows as sold out.`;
  return (
    <>
      {(hiddenCount + mentionCount > 0 || !isOnlyIfHidden) && (
        <button
          type="button"
          className={styles.line}
          data-notice={effect ? "urgent" : "plain"}
          aria-haspopup="dialog"
          onClick={() => setIsOpen(true)}
        >
          <Icon name={effect ? "warning" : "check"} sizePx={20} />
          <span>
            <strong>{t`To check (${count})`}</strong> <span>{effect}</span>
          </span>
          <Icon name="arrow" sizePx={16} />
        </button>
      )}
      <Suspense>{isOpen && <RankedList {...{ bar, items, dismiss }} onClose={() => setIsOpen(false)} />}</Suspense>
    </>
  );
}

/** Asks about the labels of drinks that have just gone on sale, and resolves once the host has answered or skipped. */
export const CheckLabels = createContext(() => Promise.resolve());

export const IsCheckingLabels = createContext(false);

/** Provides `CheckLabels` at home. It is above the button that adds the drinks, which is gone by then. */
export function LabelChecks({ bar, children }: { bar: string; children: ReactNode }) {
  const [step, setStep] = useState<{ onClose(): void } | null>(null);
  const isHome = useIsHome(bar);
  const check = useCallback(async () => {
    if (isHome) await new Promise<void>((resolve) => setStep({ onClose: resolve }));
    setStep(null);
  }, [isHome]);
  return (
    <CheckLabels value={check}>
      <IsCheckingLabels value={step !== null}>{children}</IsCheckingLabels>
      <Suspense>{step && <LabelStep bar={bar} {...step} />}</Suspense>
    </CheckLabels>
  );
}

function LabelStep({ bar, onClose }: { bar: string; onClose(): void }) {
  const { data, isFetching } = useToCheck(bar);
  const { dismissed, dismiss } = useDismissals(bar);
  const items = withoutDismissed(data?.items ?? [], dismissed).filter((item) => item.hidden_count > 0);
  const isDone = items.length === 0 && !isFetching;
  useEffect(() => {
    if (isDone) onClose();
  }, [isDone, onClose]);
  return items.length > 0 && <RankedList isStep {...{ bar, items, dismiss, onClose }} />;
}
