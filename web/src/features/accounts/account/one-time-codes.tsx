import { t } from "@lingui/core/macro";
import { Trans } from "@lingui/react/macro";
import { useState } from "react";
import { Field } from "~/components/field";
import { CurrentPassword } from "~/components/staff/current-password";
import { Form } from "~/components/staff/form";
import { Section } from "~/components/staff/section";
import { Notice } from "~/components/states";
import { useIdentity } from "~/lib/single-sign-on";
import { useActivateSecondFactor, useEndSecondFactor, useOfferSecondFactor } from "./security-api";

/** Sets up or turns off two-factor authentication. */
export function OneTimeCodes({ isOn }: { isOn: boolean }) {
  const [password, setPassword] = useState("");
  const [code, setCode] = useState("");
  const offer = useOfferSecondFactor();
  const activate = useActivateSecondFactor();
  const end = useEndSecondFactor();
  const { mustConfirm } = useIdentity();
  const isOffered = offer.data !== undefined && !isOn;
  const error = offer.error ?? activate.error ?? end.error;

  const submit = () => {
    if (isOffered) activate.mutate(code.trim());
    else if (isOn) end.mutate(password, { onSuccess: () => activate.reset() });
    else offer.mutate(password);
    setPassword("");
  };

  return (
    <Section
      title={t`Two-factor authentication`}
      hint={
        isOn
          ? t`You need a code from your authenticator app to sign in.`
          : t`Protect your account by requiring a code from your phone when you sign in.`
      }
    >
      <Form
        submit={isOffered ? t`Turn on verification` : isOn ? t`Turn off verification` : t`Set up verification`}
        look="secondary"
        status={{ error, isPending: offer.isPending || activate.isPending || end.isPending }}
        isDisabled={mustConfirm && !isOffered}
        onSubmit={submit}
      >
        {isOn && activate.data !== undefined && (
          <Notice tone="good">
            <p>{t`Save these recovery codes. Each one signs you in once without your phone. They won’t be shown again.`}</p>
            <ul className="number">
              {activate.data.recovery_codes.map((one) => (
                <li key={one}>{one}</li>
              ))}
            </ul>
          </Notice>
        )}
        {isOffered ? (
          <>
            <img src={offer.data.qr} width={200} height={200} alt={t`QR code for your authenticator app`} />
            <p>
              <Trans>
                Or enter this key in the app: <strong>{offer.data.secret}</strong>
              </Trans>
            </p>
            <Field
              label={t`Code from the app`}
              name="code"
              inputMode="numeric"
              autoComplete="one-time-code"
              required
              value={code}
              onChange={(event) => setCode(event.currentTarget.value)}
            />
          </>
        ) : (
          <CurrentPassword label={t`Your password`} value={password} onChange={setPassword} />
        )}
      </Form>
    </Section>
  );
}
