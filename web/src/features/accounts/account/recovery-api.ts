import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import {
  changeEmail,
  confirmEmail,
  getEmail,
  getRecoveryOptions,
  requestResetLink,
  resetPassword,
  verifyEmail,
} from "~/client/sdk.gen";
import type { EmailChangeRequest, PasswordResetRequest } from "~/client/types.gen";
import { accountStore, endSession, rememberAccount } from "~/lib/account-store";
import { unwrap } from "~/lib/api";

export function useRecoveryOptions() {
  return useQuery({ queryKey: ["account-recovery"], queryFn: () => unwrap(getRecoveryOptions()) });
}

export function useRequestResetLink() {
  return useMutation({ mutationFn: (email: string) => unwrap(requestResetLink({ body: { email } })) });
}

export function useResetPassword() {
  return useMutation({
    mutationFn: (body: PasswordResetRequest) => unwrap(resetPassword({ body })),
    onSuccess: ({ id }) => {
      if (accountStore.get()?.id === id) endSession();
    },
  });
}

export function useEmail() {
  return useQuery({ queryKey: ["me", "email"], queryFn: () => unwrap(getEmail()) });
}

export function useVerifyEmail() {
  return useMutation({ mutationFn: () => unwrap(verifyEmail()) });
}

export function useChangeEmail() {
  const queryClient = useQueryClient();
  return useMutation({
    mutationFn: (body: EmailChangeRequest) => unwrap(changeEmail({ body })),
    onSuccess: () => queryClient.invalidateQueries({ queryKey: ["me"] }),
  });
}

export function useConfirmEmail() {
  const queryClient = useQueryClient();
  return useMutation({
    mutationFn: (token: string) => unwrap(confirmEmail({ body: { token } })),
    onSuccess: (account) => {
      rememberAccount(account);
      return queryClient.invalidateQueries({ queryKey: ["me"] });
    },
  });
}
