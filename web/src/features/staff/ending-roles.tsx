import { t } from "@lingui/core/macro";
import { useState } from "react";
import { Button } from "~/components/button";
import { ConfirmButton } from "~/components/confirm-button";
import { Choice } from "~/components/field";
import { showToast } from "~/components/toasts";
import { describeError } from "~/lib/problem";
import { useChangeRole, useRemove, type Colleague } from "./api";

const onError = (error: unknown) => showToast(describeError(error), { isBad: true });

const describeRevoked = ({ display_name: name }: Colleague) =>
  t`Invitations, webhooks and any payment provider that ${name} set up will be removed.`;

/** Promotes at once. A demotion asks first, because it revokes things. */
export function ChangeRole({ one, bar }: { one: Colleague; bar: string }) {
  const changeRole = useChangeRole(bar);
  const { account_id, display_name: name } = one;
  if (one.role !== "owner")
    return (
      <Button
        look="quiet"
        disabled={changeRole.isPending}
        onClick={() => changeRole.mutate({ account_id, role: "owner" }, { onError })}
      >
        {t`Make owner`}
      </Button>
    );
  return (
    <ConfirmButton
      look="quiet"
      label={t`Make bartender`}
      disabled={changeRole.isPending}
      question={t`Make ${name} a bartender?`}
      answer={t`Change role`}
      onConfirm={() => changeRole.mutate({ account_id, role: "bartender" }, { onError })}
    >
      {describeRevoked(one)}
    </ConfirmButton>
  );
}

export function Remove({ one, bar, isSelf }: { one: Colleague; bar: string; isSelf: boolean }) {
  const remove = useRemove(bar);
  const [codes, setCodes] = useState<"keep" | "replace">("keep");
  return (
    <ConfirmButton
      label={isSelf ? t`Leave` : t`Remove`}
      description={isSelf ? t`Leave the bar` : t`Remove ${one.display_name}`}
      disabled={remove.isPending}
      question={isSelf ? t`Leave the bar?` : t`Remove ${one.display_name}?`}
      answer={isSelf ? t`Leave the bar` : t`Remove from staff`}
      onConfirm={() =>
        remove.mutate({ account_id: one.account_id, replace_permanent_codes: codes === "replace" }, { onError })
      }
      field={
        !isSelf && (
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
        )
      }
    >
      {isSelf
        ? t`You’ll lose access immediately and need a new invitation to rejoin.`
        : t`They’ll lose access immediately and need a new invitation to rejoin.`}{" "}
      {one.role === "owner" && describeRevoked(one)} {t`Daily table codes will change.`}
    </ConfirmButton>
  );
}
