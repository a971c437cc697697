import { plural, t } from "@lingui/core/macro";
import { lazy, Suspense, useState } from "react";
import { Icon } from "~/components/icon";
import { useIsOwner } from "~/lib/session";
import { useStockLevels } from "~/lib/stock-levels";
import { useLinkQuestions } from "../links/api";
import { useShelf } from "../shelf/api";
import { useThresholdOffers } from "./alert-levels-api";
import { useDismissals } from "./dismissals";
import { countQuestions, findQuestions } from "./questions";
import styles from "./to-check.module.css";
import { useDeclaredIngredients } from "./uncounted-api";

const ToCheckList = lazy(() => import("./to-check-list"));

interface ToCheckProps {
  bar: string;
  /** Shows the line only while labels are incomplete, where it would otherwise appear between two taps. */
  isOnlyIfHidden?: boolean;
}

/** A page's one line of notices. It counts an owner's open questions, says what guests miss, and opens the list. */
export function ToCheck(props: ToCheckProps) {
  return useIsOwner(props.bar) && <OwnersLine key={props.bar} {...props} />;
}

function OwnersLine({ bar, isOnlyIfHidden }: ToCheckProps) {
  const [isOpen, setIsOpen] = useState(false);
  const [shelf, levels, ingredients] = [useShelf(bar).data, useStockLevels(bar).data, useDeclaredIngredients(bar).data];
  const links = useLinkQuestions(bar);
  const { dismissed, dismiss } = useDismissals(bar);
  const alertLevels = useThresholdOffers(bar, ingredients);
  if (shelf === undefined || levels === undefined || ingredients === undefined) return null;
  const questions = findQuestions({ shelf, levels, ingredients, links, dismissed, alertLevels });
  const [count, hiddenCount] = [countQuestions(questions), shelf.hidden_drink_count];
  if (isOpen && count === 0) setIsOpen(false);
  if (count === 0) return null;
  const mentionCount = questions.mentions.length;
  const effect =
    hiddenCount > 0
      ? plural(hiddenCount, { one: "Allergy filters hide # drink.", other: "Allergy filters hide # drinks." })
      : mentionCount > 0
        ? plural(mentionCount, { one: "# drink’s label is incomplete.", other: "# drinks’ labels are incomplete." })
        : questions.uncounted.length > 0 && t`Uncounted stock shows as sold out.`;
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
      <Suspense>
        {isOpen && (
          <ToCheckList {...{ bar, questions, dismiss }} kinds={shelf.kinds} onClose={() => setIsOpen(false)} />
        )}
      </Suspense>
    </>
  );
}
