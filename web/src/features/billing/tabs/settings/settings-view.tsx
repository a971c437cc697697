import { t } from "@lingui/core/macro";
import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { getTabSettings, setTabSettings } from "~/client/sdk.gen";
import type { TabSettingsAnswer } from "~/client/types.gen";
import { TextArea } from "~/components/field";
import { Hint, Loaded, Section } from "~/components/staff/section";
import { Notice } from "~/components/states";
import { showToast } from "~/components/toasts";
import { unwrap } from "~/lib/api";
import { useEdited } from "~/lib/form-state";
import { ApiProblem } from "~/lib/problem";
import { lastSeen, saveChange } from "~/lib/save-change";
import { book, read, refreshBilling } from "../api";
import { BookingForm, Check, MoneyField, TextField } from "../parts/fields";
import { draftOf, requestOf, type Draft, type DraftProps } from "./draft";
import { ProviderForm } from "./provider-form";
import { DepositFields, TaxFields } from "./rule-fields";

const queryKeyOf = (bar: string) => ["tabs", bar, "settings"];

/** The billing settings. A bar that has never used tabs sees only the switch that enables them. */
export function TabSettingsView({ bar, currency }: { bar: string; currency: string }) {
  const query = useQuery({ queryKey: queryKeyOf(bar), queryFn: () => read(bar, getTabSettings), gcTime: 0 });
  return (
    <Loaded query={query} label={t`Loading`}>
      {(settings) => (
        <div className="stack">
          {settings.is_on && settings.needs_certified_device && (
            <Notice tone="warn">{t`Your country requires a certified till or fiscal device. BiteByte is neither, so record your sales on one as well and check with your accountant.`}</Notice>
          )}
          <SettingsForm {...{ bar, currency, settings }} />
          {settings.is_on && <ProviderForm bar={bar} isConnected={settings.provider !== null} />}
        </div>
      )}
    </Loaded>
  );
}

function SettingsForm({ bar, currency, settings }: { bar: string; currency: string; settings: TabSettingsAnswer }) {
  const queryClient = useQueryClient();
  const [{ opened, draft }, edit] = useEdited({ opened: settings, draft: draftOf(settings, currency) });
  // Hidden fields are not validated, so changes to them are not saved.
  const request = requestOf(draft.is_on ? draft : { ...draftOf(settings, currency), is_on: false }, currency);
  const path = { bar };
  const save = useMutation({
    mutationFn: (known: TabSettingsAnswer) =>
      saveChange(known, request, {
        read: () => unwrap(getTabSettings({ path, query: { consistency: "linearizable" } })),
        write: (body, version) =>
          book(bar, setTabSettings({ path, headers: version > 0 ? { "If-Match": `"${version}"` } : {}, body })),
      }),
    onSuccess: (saved) => {
      queryClient.setQueryData(queryKeyOf(bar), saved);
      showToast(t`Saved.`);
      scrollTo(0, 0); // The legal notice is at the top of the page.
    },
    onSettled: () => refreshBilling(queryClient, bar),
  });
  const onSuccess = (saved: TabSettingsAnswer) => edit({ opened: saved, draft: draftOf(saved, currency) });
  const booking = { ...save, mutate: () => save.mutate(lastSeen(opened, save.error), { onSuccess }) };
  const onChange = (change: Partial<Draft>) => edit({ opened, draft: { ...draft, ...change } });
  const faultAt = (pointer: string) =>
    booking.error instanceof ApiProblem ? booking.error.messageAt(pointer) : undefined;
  const fields = { bar, currency, draft, onChange, faultAt };
  return (
    <BookingForm booking={booking} action={t`Save`} isReady={draft.is_on || settings.is_on}>
      <div className="stack">
        <Check
          label={t`Enable tabs and till`}
          hint={t`Orders go on a tab until they are paid, with receipts and a daily report.`}
          value={draft.is_on}
          onChange={(is_on) => onChange({ is_on })}
        />
        {draft.is_on && (
          <Check
            label={t`Guests at a table share one tab`}
            value={draft.shares_by_table}
            onChange={(shares_by_table) => onChange({ shares_by_table })}
          />
        )}
      </div>
      {draft.is_on && (
        <>
          <TaxFields {...fields} />
          <SellerFields {...fields} />
          <PaymentFields {...fields} />
          <DepositFields {...fields} />
        </>
      )}
    </BookingForm>
  );
}

function SellerFields({ draft: { seller }, onChange, faultAt }: DraftProps) {
  const change = (changed: Partial<Draft["seller"]>) => onChange({ seller: { ...seller, ...changed } });
  return (
    <Section title={t`Receipt details`}>
      <TextField
        label={t`Legal name`}
        error={faultAt("/seller/name")}
        value={seller.name}
        onChange={(name) => change({ name })}
      />
      <TextArea
        label={t`Postal address`}
        error={faultAt("/seller/address")}
        value={seller.address}
        onChange={(event) => change({ address: event.currentTarget.value })}
      />
      <TextField
        label={t`Country`}
        hint={t`Two-letter code, such as GB.`}
        pattern="[A-Z]{2}"
        maxLength={2}
        value={seller.country}
        onChange={(country) => change({ country: country.toUpperCase() })}
      />
      <TextField
        label={t`Tax number`}
        hint={t`Printed exactly as entered, for example “VAT no. GB123456789”.`}
        error={faultAt("/seller/tax_id")}
        value={seller.tax_id}
        onChange={(tax_id) => change({ tax_id })}
      />
      <TextArea
        label={t`Receipt footer`}
        error={faultAt("/seller/footer")}
        value={seller.footer}
        onChange={(event) => change({ footer: event.currentTarget.value })}
      />
    </Section>
  );
}

function PaymentFields({ currency, draft, onChange, faultAt }: DraftProps) {
  const hint = t`Guests get a QR code for their banking app.`;
  return (
    <Section title={t`Payment methods`}>
      <Hint>{t`Cash and your own card terminal are always available.`}</Hint>
      <MoneyField
        label={t`Round cash to`}
        required
        currency={currency}
        error={faultAt("/cash_step_minor")}
        value={draft.cashStep}
        onChange={(cashStep) => onChange({ cashStep })}
      />
      <TextField
        label={t`Suggested tips (%)`}
        hint={t`Up to four whole numbers, such as 5, 10, 15.`}
        pattern=" *(([1-9][0-9]?|100)([ ,，%]+|$)){0,4}"
        value={draft.tips}
        onChange={(tips) => onChange({ tips })}
      />
      {currency === "EUR" && (
        <TextField
          label="IBAN"
          hint={hint}
          error={faultAt("/iban")}
          value={draft.iban}
          onChange={(iban) => onChange({ iban })}
        />
      )}
      {currency === "INR" && (
        <TextField
          label="UPI ID"
          hint={hint}
          error={faultAt("/upi_id")}
          value={draft.upi_id}
          onChange={(upi_id) => onChange({ upi_id })}
        />
      )}
    </Section>
  );
}
