import { t } from "@lingui/core/macro";
import { ConfirmedForm } from "~/components/staff/current-password";
import { ProviderButton } from "~/components/staff/provider-button";
import { Disclosure, Section } from "~/components/staff/section";
import { Notice } from "~/components/states";
import { useIdentity } from "~/lib/single-sign-on";
import { useUnlinkIdentity } from "./provider-api";

/** Links or unlinks single sign-on, on a site that has it. */
export function LinkedIdentity({ isAdministrator }: { isAdministrator: boolean }) {
  const { isLinked, hasPassword } = useIdentity();
  if (isLinked === undefined) return null;
  return (
    <Section title={t`Single sign-on`} hint={isLinked ? t`Your account is linked to single sign-on.` : undefined}>
      {!isLinked && <ProviderButton purpose="link" next="/profile" />}
      {isLinked && hasPassword && <Unlinking />}
      {isLinked &&
        !hasPassword &&
        (isAdministrator ? (
          <Notice tone="warn">{t`Set a password, so that you can manage this site when the provider is down.`}</Notice>
        ) : (
          <p>{t`You have no password here. With one, you can also sign in when the provider is down.`}</p>
        ))}
    </Section>
  );
}

function Unlinking() {
  const unlink = useUnlinkIdentity();
  return (
    <Disclosure title={t`Unlink single sign-on`}>
      <ConfirmedForm
        submit={t`Unlink`}
        look="secondary"
        status={unlink}
        onSubmit={(password) => unlink.mutate(password)}
      />
    </Disclosure>
  );
}
