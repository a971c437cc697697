import { t } from "@lingui/core/macro";
import { useState } from "react";
import type { NewApiKeyAnswer } from "~/client/types.gen";
import { Choice, Field } from "~/components/field";
import { ConfirmedForm } from "~/components/staff/current-password";
import { fieldError } from "~/lib/field-error";
import { useCreateApiKey, type KeyAccess } from "./api";

export const listAccess = (): readonly (readonly [KeyAccess, string, string])[] => [
  ["read_only", t`Read-only`, t`Sees stock, orders and reports. Changes nothing.`],
  ["bartender", t`Bartender`, t`Works with orders, tabs and stock.`],
  ["owner", t`Owner`, t`Also edits the menu and issues refunds. Can’t manage staff or keys.`],
];

interface NewKeyFormProps {
  bar: string;
  onCreated(key: NewApiKeyAnswer): void;
}

/** Creates an API key, after the owner confirms their password. */
export function NewKeyForm({ bar, onCreated }: NewKeyFormProps) {
  const create = useCreateApiKey(bar);
  const [name, setName] = useState("");
  const [access, setAccess] = useState<KeyAccess>("read_only");
  const submit = (password: string) =>
    create.mutate({ name, access, current_password: password }, { onSuccess: onCreated });
  return (
    <ConfirmedForm submit={t`Create key`} status={create} onSubmit={submit}>
      <Field
        label={t`Name`}
        hint={t`The activity log shows this name for what the key does.`}
        autoComplete="off"
        required
        value={name}
        onChange={(event) => setName(event.currentTarget.value)}
        error={fieldError(create.error, "/name")}
      />
      <Choice legend={t`Access`} name="access" value={access} options={listAccess()} onChange={setAccess} />
    </ConfirmedForm>
  );
}
