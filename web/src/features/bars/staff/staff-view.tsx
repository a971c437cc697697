import { t } from "@lingui/core/macro";
import { Button } from "~/components/button";
import { ConfirmButton } from "~/components/confirm-button";
import { showFailure } from "~/components/staff/failure-toast";
import { List, ListRow } from "~/components/staff/list";
import { Secret } from "~/components/staff/secret";
import { Hint, Loaded, Section } from "~/components/staff/section";
import { StaffPage } from "~/components/staff/staff-page";
import { Notice, Pill } from "~/components/states";
import { describeError } from "~/lib/problem";
import { useAccount } from "~/lib/session";
import { formatRelative, useNow } from "~/lib/time";
import {
  invitationLink,
  useInvitations,
  useInvite,
  useStaff,
  useWithdraw,
  type Colleague,
  type StaffRole,
} from "./api";
import { useChangeRoleAction, useRemoveAction } from "./ending-roles";
import { LockSetting } from "./lock-setting";
import { Permissions } from "./permissions";
import { SwitchStaff } from "./switch-staff";

const nameRole = (role: StaffRole) => (role === "owner" ? t`Owner` : t`Bartender`);

/** Lists the bar's staff. Owners can also manage them here. */
export function StaffView({ bar }: { bar: string }) {
  const accountId = useAccount()?.id;
  const staff = useStaff(bar);
  const invite = useInvite(bar);
  const owners = staff.data?.filter(({ role }) => role === "owner") ?? [];
  const isOwner = owners.some((one) => one.account_id === accountId);
  const send = (role: StaffRole) => invite.mutate(role);
  return (
    <StaffPage
      title={t`Staff`}
      primary={
        isOwner && (
          <Button
            look="primary"
            disabled={invite.isPending}
            onClick={() => send("bartender")}
          >{t`Invite a bartender`}</Button>
        )
      }
      menu={[isOwner && { label: t`Invite an owner`, isDisabled: invite.isPending, onAction: () => send("owner") }]}
    >
      {invite.isError && <Notice tone="bad">{describeError(invite.error)}</Notice>}
      {invite.isSuccess && (
        <Secret text={invitationLink(bar, invite.data.code ?? "")} testId="invitation-link">
          <p>{t`It works once and expires in a week.`}</p>
        </Secret>
      )}
      <Loaded query={staff} label={t`Loading staff`}>
        {(people) => (
          <>
            <List>
              {people.map((one) => (
                <Person
                  key={one.account_id}
                  one={one}
                  bar={bar}
                  isOwner={isOwner}
                  isSelf={one.account_id === accountId}
                  isLastOwner={one.role === "owner" && owners.length === 1}
                />
              ))}
            </List>
            {isOwner ? <Invitations bar={bar} /> : <Hint>{t`Only owners can invite staff and edit the menu.`}</Hint>}
          </>
        )}
      </Loaded>
      <Section title={t`Shared devices`} action={<SwitchStaff bar={bar} />}>
        {isOwner && <LockSetting bar={bar} />}
      </Section>
    </StaffPage>
  );
}

interface PersonProps {
  one: Colleague;
  bar: string;
  isOwner: boolean;
  isSelf: boolean;
  /** A bar always has an owner: this one can neither leave nor become a bartender. */
  isLastOwner: boolean;
}

function Person({ one, bar, isOwner, isSelf, isLastOwner }: PersonProps) {
  const changeRole = useChangeRoleAction(bar, one);
  const remove = useRemoveAction(bar, one, isSelf);
  return (
    <ListRow
      data-testid="colleague"
      title={isSelf ? `${one.display_name} ${t`(you)`}` : one.display_name}
      badge={<Pill tone={one.role === "owner" ? "accent" : "plain"}>{nameRole(one.role)}</Pill>}
      detail={one.email}
      menu={isLastOwner ? [] : [isOwner && changeRole, (isOwner || isSelf) && remove]}
    >
      {isOwner && one.role === "bartender" && <Permissions bar={bar} accountId={one.account_id} />}
    </ListRow>
  );
}

function Invitations({ bar }: { bar: string }) {
  const invitations = useInvitations(bar, true).data ?? [];
  const withdraw = useWithdraw(bar);
  const now = useNow(60_000);
  if (invitations.length === 0) return null;
  return (
    <Section title={t`Invitations`}>
      <List>
        {invitations.map((one) => (
          <ListRow
            key={one.id}
            title={one.role === "owner" ? t`Pending owner invitation` : t`Pending bartender invitation`}
            detail={t`created ${formatRelative(one.created_at, now)}`}
            end={
              <ConfirmButton
                look="quiet"
                label={t`Revoke`}
                disabled={withdraw.isPending}
                question={t`Revoke this invitation?`}
                answer={t`Revoke invitation`}
                onConfirm={() => withdraw.mutate(one, { onError: showFailure })}
              >
                {t`The invitation link will stop working immediately.`}
              </ConfirmButton>
            }
          />
        ))}
      </List>
    </Section>
  );
}
