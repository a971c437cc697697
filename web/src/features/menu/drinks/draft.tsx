import { t } from "@lingui/core/macro";
import { useRef, useState } from "react";
import { Button } from "~/components/button";
import { Notice } from "~/components/states";
import { readStored, writeStored } from "~/lib/storage";

/** A form's unsaved input, with the input and the saved record from when editing began. */
export interface Draft<Typed, Saved> {
  typed: Typed;
  start: Typed;
  opened: Saved;
}

const isChanged = ({ typed, start }: Draft<unknown, unknown>) =>
  typed !== start && JSON.stringify(typed) !== JSON.stringify(start);

/**
 * Stores a form's unsaved input in the browser, because a phone may discard the page when its user switches apps.
 *
 * `hasShape` rejects a draft in an older release's format. `prefill` edits the input that the form opens with.
 */
export function useDraft<Typed extends object, Saved>(
  name: string,
  hasShape: (typed: Partial<Typed>) => boolean,
  begin: () => Draft<Typed, Saved>,
  prefill: (draft: Draft<Typed, Saved>) => Typed,
) {
  const parse = (value: unknown) => {
    const found = value as Draft<Typed, Saved> | null;
    return found?.typed && found.start && hasShape(found.typed) ? found : null;
  };
  const [stored, setStored] = useState(() => readStored(name, parse));
  const [draft, setDraft] = useState(() => {
    const first = stored ?? begin();
    return { ...first, typed: prefill(first) };
  });
  const latest = useRef(draft);
  const isTouched = isChanged(draft);
  const keep = (next: typeof draft) => {
    latest.current = next;
    // Store the draft synchronously. An effect runs after painting, so closing the page could lose the last keys.
    writeStored(name, isChanged(next) ? next : null);
    setDraft(next);
  };
  /** Drops the draft, and fills the form again. */
  const forget = (next = begin()) => {
    setStored(null);
    keep(next);
  };
  return {
    draft,
    isTouched,
    /** Says that the form was filled from the draft of an earlier visit. */
    notice: stored !== null && isTouched && (
      <Notice tone="accent">
        <div className="cluster centred">
          <span>{t`You have unsaved changes.`}</span>
          <Button look="quiet" onClick={() => forget()}>{t`Discard draft`}</Button>
        </div>
      </Notice>
    ),
    edit: (part: Partial<Typed>) => keep({ ...latest.current, typed: { ...latest.current.typed, ...part } }),
    /** Removes the draft from the browser, and leaves the form as it is. */
    removeStored: () => writeStored(name, null),
    forget,
  };
}
