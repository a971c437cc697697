import { t } from "@lingui/core/macro";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { inviteToSite, listSiteInvitations, revokeSiteInvitation } from "~/client/sdk.gen";
import { Button } from "~/components/button";
import { Field } from "~/components/field";
import { List, ListRow } from "~/components/staff/list";
import { Secret } from "~/components/staff/secret";
import { Section } from "~/components/staff/section";
import { ErrorState } from "~/components/states";
import { unwrap } from "~/lib/api";
import { formatDay } from "~/lib/time";
import { useChange } from "./api";

export function Invitations() {
  const [note, setNote] = useState("");
  const open = useQuery({ queryKey: ["admin", "invitations"], queryFn: () => unwrap(listSiteInvitations()) });
  const invite = useChange("invitations", (mayOpenBar: boolean) =>
    unwrap(inviteToSite({ body: { may_open_bar: mayOpenBar, note: note.trim() } })),
  );
  const revoke = useChange("invitations", (id: string) =>
    unwrap(revokeSiteInvitation({ path: { invitation_id: id } })),
  );
  const send = (mayOpenBar: boolean) => invite.mutate(mayOpenBar, { onSuccess: () => setNote("") });
  const link = `/invitation#${invite.data?.code}`;
  return (
    <Section title={t`Invitations`}>
      <Field
        label={t`Who is it for? (optional)`}
        hint={t`You’ll get a link to share. It works once and expires in a week.`}
        maxLength={120}
        value={note}
        onChange={(event) => setNote(event.currentTarget.value)}
      />
      <div className="cluster">
        <Button disabled={invite.isPending} onClick={() => send(true)}>{t`Invite to open a bar`}</Button>
        <Button disabled={invite.isPending} onClick={() => send(false)}>{t`Invite to register`}</Button>
      </div>
      {invite.isSuccess && invite.data.id !== revoke.variables && <Secret text={link} testId="invitation-link" />}
      {open.isError && <ErrorState error={open.error} onRetry={() => void open.refetch()} />}
      <List>
        {open.data?.items.map((one) => {
          const day = formatDay(one.expires_at);
          return (
            <ListRow
              key={one.id}
              title={one.may_open_bar ? t`Can open a bar until ${day}` : t`Can register until ${day}`}
              detail={one.note}
              end={
                <Button
                  look="quiet"
                  disabled={revoke.isPending}
                  onClick={() => revoke.mutate(one.id)}
                >{t`Revoke`}</Button>
              }
            />
          );
        })}
      </List>
    </Section>
  );
}
