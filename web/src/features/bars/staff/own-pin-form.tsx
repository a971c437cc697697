import { t } from "@lingui/core/macro";
import { useState } from "react";
import { setPin } from "~/client/sdk.gen";
import { Button } from "~/components/button";
import { Field } from "~/components/field";
import { CurrentPassword } from "~/components/staff/current-password";
import { Form } from "~/components/staff/form";
import { showToast } from "~/components/toasts";
import { unwrap } from "~/lib/api";
import { useChangeRegister, useOwnCashier } from "~/lib/register-setup";
import { useIdentity } from "~/lib/single-sign-on";
import { PIN_INPUT } from "./pin-pad";

/** Sets, unlocks or removes the signed-in user's PIN. */
export function OwnPinForm({ bar, onDone }: { bar: string; onDone(): void }) {
  const hasPin = typeof useOwnCashier(bar)?.pin_attempts_left === "number";
  const [typed, setTyped] = useState("");
  const [password, setPassword] = useState("");
  const change = useChangeRegister(bar, (pin: string | null) =>
    unwrap(setPin({ path: { bar }, body: { pin, current_password: password } })),
  );
  const { isConfirmed, mustConfirm } = useIdentity();
  const save = (pin: string | null) =>
    change.mutate(pin, {
      onSuccess: () => {
        showToast(pin === null ? t`PIN removed.` : t`PIN saved.`);
        onDone();
      },
    });
  const removal = hasPin && (
    <Button
      look="danger"
      disabled={(password === "" && !isConfirmed) || change.isPending}
      onClick={() => save(null)}
    >{t`Remove PIN`}</Button>
  );
  return (
    <Form submit={t`Save`} status={change} isDisabled={mustConfirm} actions={removal} onSubmit={() => save(typed)}>
      <CurrentPassword value={password} onChange={setPassword} />
      <Field
        label={t`New PIN`}
        hint={t`4 to 8 digits. A colleague who knows it can work at this bar as you.`}
        {...PIN_INPUT}
        inputMode="numeric"
        required
        value={typed}
        onChange={(event) => setTyped(event.currentTarget.value)}
      />
    </Form>
  );
}
