import { t } from "@lingui/core/macro";
import { useMutation, useQueryClient } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { acceptSiteInvitation } from "~/client/sdk.gen";
import { Redirect } from "~/components/redirect";
import { Form } from "~/components/staff/form";
import { rememberAccount } from "~/lib/account-store";
import { unwrap } from "~/lib/api";

/** Accepts an administrator's invitation with an existing account. A merchant then sees `children`, to open a bar. */
export function InvitationView({ code, children }: { code: string; children: ReactNode }) {
  const queryClient = useQueryClient();
  const accept = useMutation({
    mutationFn: () => unwrap(acceptSiteInvitation({ body: { code } })),
    onSuccess: (account) => {
      rememberAccount(account);
      return queryClient.invalidateQueries({ queryKey: ["me"] });
    },
  });
  if (accept.isSuccess) return accept.data.role === "merchant" ? children : <Redirect to="/" />;
  return <Form submit={t`Accept invitation`} status={accept} onSubmit={() => accept.mutate()} />;
}
