import { t } from "@lingui/core/macro";
import { useMutation } from "@tanstack/react-query";
import { LANGUAGES } from "~/client/languages.gen";
import { getProfile, registerAccount, signIn as createSession, updateProfile } from "~/client/sdk.gen";
import { showToast } from "~/components/toasts";
import { endSession, forgetAccount, rememberAccount } from "~/lib/account-store";
import { ALLERGENS, type Allergen } from "~/lib/allergens";
import { unwrap } from "~/lib/api";
import { currentLanguage } from "~/lib/language";
import { currentMember } from "~/lib/member";
import { openSession } from "~/lib/open-session";
import { closeSession, closeSessionLater } from "./sign-out";

export type Role = "customer" | "merchant";

export interface Credentials {
  email: string;
  password: string;
  /** Of an authenticator, for accounts that ask for one. */
  code?: string;
}

export interface Registration extends Credentials {
  display_name: string;
  role: Role;
}

async function signIn(credentials: Credentials): Promise<void> {
  const account = await openSession(createSession({ body: credentials }));
  rememberAccount(account);
  // Mail is written in the account's language. If this fails, the next sign-in tries again.
  const locale = LANGUAGES.find((one) => one === currentLanguage() && one !== account.locale);
  if (locale !== undefined) unwrap(updateProfile({ body: { locale } })).catch(() => undefined);
}

export function useSignIn() {
  return useMutation({ mutationFn: signIn });
}

/** Registers and signs in: one form, one tap. */
export function useRegister() {
  return useMutation({
    mutationFn: async (registration: Registration) => {
      await unwrap(registerAccount({ body: registration }));
      await signIn({ email: registration.email, password: registration.password });
    },
  });
}

/** The browser forgets the account whether or not a node answers. */
export function useSignOut() {
  return useMutation({
    mutationFn: closeSession,
    // Loading the site anew leaves nothing in memory of what the account could see.
    onSuccess: () => {
      forgetAccount();
      location.assign(`${currentMember.get().origin}/`);
    },
    // Without a node the site may not load again.
    onError: () => {
      endSession();
      closeSessionLater();
      showToast(t`Signed out on this device. Your session will end once you’re back online.`);
    },
  });
}

interface Avoidance {
  allergen: Allergen;
  isAvoided: boolean;
}

export function useSaveAllergies() {
  return useMutation({
    mutationFn: async ({ allergen, isAvoided }: Avoidance) => {
      // The list is sent as a whole, and another device may have added to it.
      const { allergens } = await unwrap(getProfile({ query: { consistency: "linearizable" } }));
      return unwrap(
        updateProfile({
          body: { allergens: ALLERGENS.filter((one) => (one === allergen ? isAvoided : allergens.includes(one))) },
        }),
      );
    },
    onSuccess: rememberAccount,
  });
}

export function useRename() {
  return useMutation({
    mutationFn: (displayName: string) => unwrap(updateProfile({ body: { display_name: displayName } })),
    onSuccess: rememberAccount,
  });
}
