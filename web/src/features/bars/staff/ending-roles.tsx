import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Choice } from "~/components/field";
import type { Action } from "~/components/staff/actions";
import { showFailure } from "~/components/staff/failure-toast";
import { useChangeRole, useRemove, type Colleague } from "./api";

const describeRevoked = ({ display_name: name }: Colleague) =>
  t`Invitations, API keys, webhooks and any payment provider that ${name} set up will be removed.`;

/** The action that changes a colleague's role. Only a demotion needs confirmation, because it revokes access. */
export function useChangeRoleAction(bar: string, one: Colleague): Action {
  const changeRole = useChangeRole(bar);
  const { account_id, display_name: name } = one;
  const isOwner = one.role === "owner";
  return {
    label: isOwner ? t`Make bartender` : t`Make owner`,
    isDisabled: changeRole.isPending,
    confirm: isOwner
      ? { question: t`Make ${name} a bartender?`, answer: t`Change role`, text: describeRevoked(one) }
      : undefined,
    onAction: () => changeRole.mutate({ account_id, role: isOwner ? "bartender" : "owner" }, { onError: showFailure }),
  };
}

export function useRemoveAction(bar: string, one: Colleague, isSelf: boolean): Action {
  const remove = useRemove(bar);
  const [codes, setCodes] = useState<"keep" | "replace">("keep");
  const consequences = [
    isSelf
      ? t`You’ll lose access immediately and need a new invitation to rejoin.`
      : t`They’ll lose access immediately and need a new invitation to rejoin.`,
    one.role === "owner" && describeRevoked(one),
    t`Daily table codes will change.`,
  ];
  const answer = isSelf ? t`Leave the bar` : t`Remove from staff`;
  return {
    label: answer,
    isDanger: true,
    isDisabled: remove.isPending,
    confirm: {
      question: isSelf ? t`Leave the bar?` : t`Remove ${one.display_name}?`,
      answer,
      text: consequences.filter(Boolean).join(" "),
      field: !isSelf && (
        <Choice
          legend={t`Permanent table codes`}
          name="codes"
          value={codes}
          options={[
            ["keep", t`Keep them`, t`Printed codes keep working.`],
            ["replace", t`Replace them`, t`You’ll need to print them again.`],
          ]}
          onChange={setCodes}
        />
      ),
    },
    onAction: () =>
      remove.mutate(
        { account_id: one.account_id, replace_permanent_codes: codes === "replace" },
        { onError: showFailure },
      ),
  };
}
