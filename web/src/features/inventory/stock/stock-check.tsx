import { t } from "@lingui/core/macro";
import { useState } from "react";
import { checkStockLines } from "~/client/sdk.gen";
import type { StockCheckAnswer, StockCheckRequest } from "~/client/types.gen";
import { Notice } from "~/components/states";
import { unwrap } from "~/lib/api";
import { describeDoubt } from "~/lib/stock-doubts";

const TIMEOUT_MS = 2_000;

/**
 * Asks before a form saves an unusual amount or cost. Submitting the same lines again confirms them.
 *
 * If the check fails, the form saves anyway: counting works offline, and the save reports invalid input itself.
 */
export function useStockCheck(bar: string, body: StockCheckRequest | null) {
  const [checked, setChecked] = useState<{ key: string; found: StockCheckAnswer | null } | null>(null);
  const [isPending, setIsPending] = useState(false);
  const key = JSON.stringify(body);
  const found = checked?.key === key ? checked.found : null;

  const before = async (save: () => void) => {
    if (isPending) return;
    if (body === null || checked?.key === key) return save();
    setIsPending(true);
    const signal = AbortSignal.timeout(TIMEOUT_MS);
    const answer = await unwrap(checkStockLines({ path: { bar }, body, signal })).catch(() => null);
    const isUnusual = Boolean(answer?.doubts.length);
    setChecked({ key, found: isUnusual ? answer : null });
    setIsPending(false);
    if (!isUnusual) save();
  };
  const question = found && (
    <Notice tone="warn">
      {found.doubts.map((doubt) => (
        <p key={doubt.row}>{describeDoubt(doubt, found.currency)}</p>
      ))}
    </Notice>
  );
  return { before, question, isPending };
}

export function RecountNotice() {
  return <Notice tone="warn">{t`Stock has changed since you counted this. Recount and save again.`}</Notice>;
}
