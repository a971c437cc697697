import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import {
  activateSecondFactor,
  changePassword,
  deleteAccount,
  endAllSessions,
  endSecondFactor,
  endSession,
  listSessions,
  offerSecondFactor,
} from "~/client/sdk.gen";
import type { OpenSessionAnswer, PasswordChange } from "~/client/types.gen";
import { forgetAccount, handOverDevice } from "~/lib/account-store";
import { unwrap } from "~/lib/api";
import { currentMember } from "~/lib/member";

export type OpenSession = OpenSessionAnswer;

export function useSessions() {
  return useQuery({ queryKey: ["me", "sessions"], queryFn: async () => (await unwrap(listSessions())).items });
}

/** Wraps a change to the account's security settings, and refetches the account afterwards. */
function useSecurityChange<Input, Output>(change: (input: Input) => Promise<Output>) {
  const queryClient = useQueryClient();
  return useMutation({ mutationFn: change, onSuccess: () => queryClient.invalidateQueries({ queryKey: ["me"] }) });
}

export function useEndSession() {
  return useSecurityChange(({ id }: OpenSession) => unwrap(endSession({ path: { session_id: id } })));
}

function leave(): void {
  handOverDevice();
  forgetAccount();
  location.assign(`${currentMember.get().origin}/`);
}

export function useEndAllSessions() {
  return useMutation({ mutationFn: () => unwrap(endAllSessions()), onSuccess: leave });
}

export function useDeleteAccount() {
  return useMutation({
    mutationFn: (password: string) => unwrap(deleteAccount({ body: { current_password: password } })),
    onSuccess: leave,
  });
}

export function useChangePassword() {
  return useSecurityChange((body: PasswordChange) => unwrap(changePassword({ body })));
}

export function useOfferSecondFactor() {
  return useMutation({
    mutationFn: (password: string) => unwrap(offerSecondFactor({ body: { current_password: password } })),
  });
}

export function useActivateSecondFactor() {
  return useSecurityChange((code: string) => unwrap(activateSecondFactor({ body: { code } })));
}

export function useEndSecondFactor() {
  return useSecurityChange((password: string) => unwrap(endSecondFactor({ body: { current_password: password } })));
}
