import { t } from "@lingui/core/macro";
import { lazy, Suspense, useState } from "react";
import { Dialog } from "~/components/dialog";
import { FormFooter } from "~/components/staff/form";
import { useUndoToast } from "~/components/staff/undo-toast";
import { AssumedNames } from "../links/assumed-names";
import { Repairs } from "../links/repairs";
import type { Kind } from "../shelf/groups";
import { AlertLevels } from "./alert-levels";
import { ConfirmLabels, Labels } from "./labels";
import { Mentions } from "./mentions";
import type { Questions } from "./questions";
import { Strengths } from "./strengths";
import { UncountedStock } from "./uncounted-stock";

const BottleSheet = lazy(() => import("../shelf/bottle-sheet"));

interface ToCheckListProps {
  bar: string;
  questions: Questions;
  kinds: readonly Kind[];
  dismiss(keys: readonly string[]): void;
  onClose(): void;
}

/** The open questions, with those first that keep drinks from guests. Each answer is saved at once. */
export default function ToCheckList({ bar, questions, kinds, dismiss, onClose }: ToCheckListProps) {
  const { uncounted, untracked, labels, strengths, names, repairs } = questions;
  const [openId, setOpenId] = useState<string | null>(null);
  const confirm = useUndoToast(bar);
  const usual = labels.filter((item) => item.typical_allergens !== null);
  return (
    <Dialog title={t`To check`} onClose={onClose}>
      <div className="stack">
        <UncountedStock {...{ bar, uncounted, untracked, dismiss }} />
        <Mentions bar={bar} questions={questions.mentions} />
        <Labels bar={bar} labels={labels} />
        <Strengths bar={bar} questions={strengths} kinds={kinds} />
        <AssumedNames
          bar={bar}
          title={t`Not checked`}
          hint={
            names.some(({ state }) => state !== "out") &&
            t`Guests can order drinks with these, but no stock is deducted for them.`
          }
          levels={names}
          onOpen={setOpenId}
        />
        <AlertLevels bar={bar} offers={questions.alertLevels} />
        <Repairs bar={bar} questions={repairs} dismiss={dismiss} />
        {usual.some((item) => item.has_label) && (
          <FormFooter isPinned>
            <ConfirmLabels bar={bar} look="primary" labels={usual} onSaved={(undo) => confirm(t`Labels saved.`, undo)}>
              {t`All labels match`}
            </ConfirmLabels>
          </FormFooter>
        )}
      </div>
      <Suspense>
        {openId !== null && <BottleSheet bar={bar} ingredientId={openId} onClose={() => setOpenId(null)} />}
      </Suspense>
    </Dialog>
  );
}
