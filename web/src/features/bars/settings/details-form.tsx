import { t } from "@lingui/core/macro";
import { useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { Field, Select } from "~/components/field";
import { KindChoice } from "~/components/kind-choice";
import { FieldRow, Form } from "~/components/staff/form";
import { Section } from "~/components/staff/section";
import { showToast } from "~/components/toasts";
import { useBar, useChangeBar } from "~/lib/bar";
import type { BarKind } from "~/lib/bar-kind";
import { fieldError } from "~/lib/field-error";

/** Lists the time zones. UTC and the current one are added, because browsers omit UTC and may use other aliases. */
function timezones(current: string) {
  const names = new Set([...Intl.supportedValuesOf("timeZone"), "UTC", current]);
  return [...names].toSorted().map((name) => [name, name.replaceAll("_", " ")] as const);
}

/** Edits the bar's name, time zone and kind, and shows its read-only details. */
export function DetailsForm({ bar }: { bar: string }) {
  const [edits, setEdits] = useState<{ name?: string; timezone?: string; kind?: BarKind }>({});
  const { data } = useBar(bar);
  const save = useChangeBar(bar);
  const queryClient = useQueryClient();
  if (data === undefined) return null;
  const { name, timezone, kind } = { ...data, ...edits };
  const submit = () => {
    save.mutate(edits, {
      onSuccess: () => {
        setEdits({});
        showToast(t`Bar details saved.`);
        for (const key of ["me", "bars"]) void queryClient.invalidateQueries({ queryKey: [key] });
      },
    });
  };
  return (
    <Section title={t`Your bar`} hint={`${t`Web address`}: /bars/${data.slug} · ${t`Currency`}: ${data.currency}`}>
      <Form
        submit={t`Save details`}
        status={save}
        isDisabled={name === data.name && timezone === data.timezone && kind === data.kind}
        onSubmit={submit}
      >
        <FieldRow isWide>
          <Field
            label={t`Name`}
            name="bar_name"
            required
            maxLength={120}
            value={name}
            error={fieldError(save.error, "/name")}
            onChange={(event) => setEdits({ ...edits, name: event.currentTarget.value })}
          />
          <Select
            label={t`Time zone`}
            value={timezone}
            options={timezones(data.timezone)}
            onChange={(chosen) => setEdits({ ...edits, timezone: chosen })}
          />
        </FieldRow>
        {timezone !== data.timezone && (
          <p role="status">{t`Serving hours and happy hours follow the new time zone at once. Past reports won’t change.`}</p>
        )}
        <KindChoice value={kind} onChange={(chosen) => setEdits({ ...edits, kind: chosen })} />
        {kind !== data.kind && (
          <p role="status">{t`This changes the navigation and the board. Your drinks, prices, stock and orders are kept.`}</p>
        )}
      </Form>
    </Section>
  );
}
