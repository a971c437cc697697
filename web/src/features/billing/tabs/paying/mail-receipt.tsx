import { t } from "@lingui/core/macro";
import { useMutation, useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { getRecoveryOptions, mailReceipt } from "~/client/sdk.gen";
import { Field } from "~/components/field";
import { Form } from "~/components/staff/form";
import { Notice } from "~/components/states";
import { unwrap } from "~/lib/api";

/** Asks the server to email a receipt. Renders nothing if no mail server is configured. */
export function MailReceipt({ bar, receiptId }: { bar: string; receiptId: string }) {
  const [address, setAddress] = useState("");
  const hasServer = useQuery({
    queryKey: ["has-mail-server"],
    queryFn: async () => (await unwrap(getRecoveryOptions({ credentials: "omit" }))).sends_mail,
  });
  const send = useMutation({
    mutationFn: (email: string) => unwrap(mailReceipt({ path: { bar, receipt_id: receiptId }, body: { email } })),
  });
  if (hasServer.data !== true) return null;
  const error = send.data?.error;
  return (
    <Form submit={t`Send receipt`} look="secondary" status={send} onSubmit={() => send.mutate(address)}>
      <Field
        label={t`Email the receipt to`}
        type="email"
        required
        autoComplete="off"
        value={address}
        onChange={(event) => setAddress(event.currentTarget.value)}
      />
      {error === null && <Notice tone="good">{t`Receipt sent.`}</Notice>}
      {error && <Notice tone="bad">{t`Not delivered: ${error}`}</Notice>}
    </Form>
  );
}
