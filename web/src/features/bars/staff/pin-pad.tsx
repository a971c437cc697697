import { t } from "@lingui/core/macro";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { useEffect, useRef, useState } from "react";
import { switchStaff } from "~/client/sdk.gen";
import type { CashierAnswer } from "~/client/types.gen";
import { Button } from "~/components/button";
import { Field } from "~/components/field";
import { Notice } from "~/components/states";
import { accountStore, handOverDevice, rememberAccount } from "~/lib/account-store";
import { unwrap } from "~/lib/api";
import { describeError, isProblem } from "~/lib/problem";
import styles from "./staff.module.css";

export const PIN_INPUT = { type: "password", autoComplete: "off", pattern: "[0-9]{4,8}", maxLength: 8 } as const;

interface PinPadProps {
  bar: string;
  cashier: CashierAnswer;
  /** Called after a wrong PIN, to refetch the number of attempts left. */
  onRefused(): Promise<unknown>;
  onDone?: (() => void) | undefined;
}

export function PinPad({ bar, cashier, onRefused, onDone }: PinPadProps) {
  const { account_id, display_name: name, pin_attempts_left: left } = cashier;
  const queryClient = useQueryClient();
  const form = useRef<HTMLFormElement>(null);
  const focus = () => form.current?.querySelector("input")?.focus();
  const [pin, setPin] = useState("");
  const { mutate, error, isPending } = useMutation({
    mutationFn: () => unwrap(switchStaff({ path: { bar }, body: { account_id, pin } })),
    onSuccess: ({ account }) => {
      onDone?.();
      // Another account starts with an empty cache. The same account must refetch, because its new session has a
      // different scope and idle time.
      if (account.id === accountStore.get()?.id) void queryClient.invalidateQueries();
      else handOverDevice();
      rememberAccount(account);
    },
    onError: (refusal) => {
      setPin("");
      focus();
      return isProblem(refusal, "pin_wrong", "pin_locked") ? onRefused() : undefined;
    },
  });
  useEffect(focus, []);
  if (!left) return <Notice tone="bad">{t`This PIN is locked. Sign in with your password and set it again.`}</Notice>;
  const key = (digit: number) => (
    <Button key={digit} large data-repeats onClick={() => setPin(`${pin}${digit}`.slice(0, PIN_INPUT.maxLength))}>
      {digit}
    </Button>
  );
  return (
    <form
      ref={form}
      className="stack"
      onSubmit={(event) => {
        event.preventDefault();
        mutate();
      }}
    >
      {error && (
        <Notice tone="bad">
          {isProblem(error, "pin_wrong") ? t`Wrong PIN. Attempts left: ${left}.` : describeError(error)}
        </Notice>
      )}
      <Field
        label={t`PIN for ${name}`}
        {...PIN_INPUT}
        inputMode="none"
        required
        value={pin}
        onChange={(event) => setPin(event.currentTarget.value)}
      />
      <div className={styles.keypad}>
        {[1, 2, 3, 4, 5, 6, 7, 8, 9].map(key)}
        <Button look="quiet" onClick={() => setPin("")}>{t`Clear`}</Button>
        {key(0)}
        <Button type="submit" look="primary" disabled={isPending}>{t`Switch`}</Button>
      </div>
    </form>
  );
}
