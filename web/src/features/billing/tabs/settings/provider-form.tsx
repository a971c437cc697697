import { t } from "@lingui/core/macro";
import { useState } from "react";
import { removePaymentProvider, setPaymentProvider } from "~/client/sdk.gen";
import { ConfirmButton } from "~/components/confirm-button";
import { Section } from "~/components/staff/section";
import { Notice } from "~/components/states";
import { showToast } from "~/components/toasts";
import { useBooking } from "../api";
import { BookingForm, TextField } from "../parts/fields";

const STRIPE = { provider: "stripe", api_url: "https://api.stripe.com" } as const;

/** Sets the payment provider's secret key for payment links. The server never returns the key. */
export function ProviderForm({ bar, isConnected }: { bar: string; isConnected: boolean }) {
  const [secret, setSecret] = useState("");
  const path = { bar };
  const booking = useBooking(
    bar,
    () => setPaymentProvider({ path, body: { ...STRIPE, secret: secret.trim() } }),
    () => {
      setSecret("");
      showToast(t`Saved.`);
    },
  );
  const removal = useBooking(bar, () => removePaymentProvider({ path }));
  return (
    <Section title={t`Online payments with Stripe`}>
      {isConnected && <Notice tone="good">{t`Key saved. Test it with a small payment.`}</Notice>}
      <BookingForm
        booking={{ ...booking, error: booking.error ?? removal.error }}
        action={t`Save key`}
        isReady={secret !== ""}
      >
        <TextField
          label={t`Restricted key`}
          hint={t`Starts with rk_ and needs write access to Checkout Sessions. Card details go only to Stripe.`}
          type="password"
          autoComplete="new-password"
          value={secret}
          onChange={setSecret}
        />
      </BookingForm>
      {isConnected && (
        <ConfirmButton
          label={t`Remove key`}
          question={t`Turn off online payments?`}
          answer={t`Remove key`}
          onConfirm={() => removal.mutate()}
        >
          {t`Payments made through links that are still active won’t be recorded.`}
        </ConfirmButton>
      )}
    </Section>
  );
}
