import { t } from "@lingui/core/macro";
import { useState } from "react";
import { updateSiteSettings } from "~/client/sdk.gen";
import type { SiteSettingsAnswer } from "~/client/types.gen";
import { Field, Select } from "~/components/field";
import { FieldRow, Form } from "~/components/staff/form";
import { Section } from "~/components/staff/section";
import { showToast } from "~/components/toasts";
import { unwrap } from "~/lib/api";
import { useChange } from "./api";

type Settings = Omit<SiteSettingsAnswer, "managed">;

export function SettingsForm({ saved }: { saved: SiteSettingsAnswer }) {
  // Only edits are sent, so that another administrator's changes are kept.
  const [edits, setEdits] = useState<Partial<Settings>>({});
  const shown = { ...saved, ...edits };
  const save = useChange("settings", () => unwrap(updateSiteSettings({ body: edits })));
  const bind = <Name extends keyof Settings>(name: Name) => ({
    value: shown[name],
    onChange: (value: string | number) => setEdits({ ...edits, [name]: value }),
  });
  const bindPolicy = (name: SiteSettingsAnswer["managed"][number]) => ({
    ...bind(name),
    lock: saved.managed.includes(name) ? t`Managed in the server configuration.` : undefined,
  });
  const policies = [
    ["anyone", t`Anyone`],
    ["invitation", t`By invitation`],
    ["nobody", t`Nobody`],
  ] as const;
  const onSuccess = () => {
    setEdits({});
    showToast(t`Saved.`);
  };
  return (
    <Section title={t`Access and quotas`}>
      <Form submit={t`Save`} isDisabled={save.isPending} onSubmit={() => save.mutate(undefined, { onSuccess })}>
        <FieldRow isWide>
          <Select label={t`Who can register`} options={policies} {...bindPolicy("registration")} />
          <Select label={t`Who can open a bar`} options={policies} {...bindPolicy("bar_opening")} />
          <QuotaField label={t`Bars per account`} placeholder={t`No limit`} {...bind("bars_per_account_max")} />
          <QuotaField label={t`Storage per bar (MiB)`} placeholder={t`No limit`} {...bind("storage_mib_max")} />
        </FieldRow>
      </Form>
    </Section>
  );
}

interface QuotaFieldProps {
  label: string;
  /** The text that explains an empty field, whose value is 0. */
  placeholder: string;
  value: number;
  onChange(value: number): void;
}

export function QuotaField({ value, onChange, ...words }: QuotaFieldProps) {
  return (
    <Field
      {...words}
      type="number"
      min={0}
      value={value || ""}
      onChange={(event) => onChange(Number(event.currentTarget.value))}
    />
  );
}
