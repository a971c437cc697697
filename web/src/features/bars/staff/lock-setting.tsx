import { plural, t } from "@lingui/core/macro";
import { setRegisterLock } from "~/client/sdk.gen";
import { Select } from "~/components/field";
import { Hint } from "~/components/staff/section";
import { Notice } from "~/components/states";
import { unwrap } from "~/lib/api";
import { describeError } from "~/lib/problem";
import { useChangeRegister, useRegisterSetup } from "~/lib/register-setup";

const CHOICES_S = [0, 30, 60, 120, 300, 900, 3_600];

function nameIdleTime(seconds: number): string {
  if (seconds === 0) return t`Never`;
  if (seconds % 60 !== 0) return t`After ${seconds} seconds`;
  const minutes = seconds / 60;
  return plural(minutes, { one: "After # minute", other: "After # minutes" });
}

/** Lets an owner choose when the bar's shared devices lock. */
export function LockSetting({ bar }: { bar: string }) {
  const saved = useRegisterSetup(bar).data?.lock_after_s;
  const change = useChangeRegister(bar, (lock_after_s: number) =>
    unwrap(setRegisterLock({ path: { bar }, body: { lock_after_s } })),
  );
  if (saved === undefined) return null;
  const choices = [...new Set([...CHOICES_S, saved])].toSorted((a, b) => a - b);
  return (
    <>
      <Select
        label={t`Lock when idle`}
        value={String(change.isPending ? change.variables : saved)}
        options={choices.map((seconds) => [String(seconds), nameIdleTime(seconds)] as const)}
        onChange={(value) => change.mutate(Number(value))}
      />
      <Hint>{t`A device only locks once someone has switched to their name by PIN on it.`}</Hint>
      {change.isError && <Notice tone="bad">{describeError(change.error)}</Notice>}
    </>
  );
}
