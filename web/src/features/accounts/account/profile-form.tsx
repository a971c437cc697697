import { t } from "@lingui/core/macro";
import { Button } from "~/components/button";
import { Chip } from "~/components/chips";
import { ConfirmButton } from "~/components/confirm-button";
import { Field } from "~/components/field";
import { Form } from "~/components/staff/form";
import { Section } from "~/components/staff/section";
import { Notice } from "~/components/states";
import { showToast } from "~/components/toasts";
import { ALLERGENS, type Allergen, nameAllergen } from "~/lib/allergens";
import { describeError } from "~/lib/problem";
import type { Account } from "~/lib/account-store";
import { fieldError } from "~/lib/field-error";
import { useEdited } from "~/lib/form-state";
import { useSaveAllergies, useRename, useSignOut } from "./api";

export function ProfileForm({ account }: { account: Account }) {
  const [displayName, setDisplayName, resetName] = useEdited(account.display_name);
  const rename = useRename();
  const signOut = useSignOut();
  const name = displayName.trim();
  const onSuccess = () => {
    resetName();
    showToast(t`Name saved.`);
  };
  const identity =
    account.email === ""
      ? t`Signed in as ${account.display_name} for tonight.`
      : account.role === "merchant"
        ? t`Signed in as ${account.email} (bar account).`
        : t`Signed in as ${account.email}.`;
  return (
    <>
      <Section
        title={account.display_name}
        hint={identity}
        action={
          account.role === "guest" ? (
            <ConfirmButton
              label={t`Sign out`}
              disabled={signOut.isPending}
              question={t`Sign out for tonight?`}
              answer={t`Yes, sign out`}
              onConfirm={() => signOut.mutate()}
            >
              {t`You won’t be able to see your orders again. Anything you owe stays open at the bar.`}
            </ConfirmButton>
          ) : (
            <Button look="secondary" onClick={() => signOut.mutate()} disabled={signOut.isPending}>
              {t`Sign out`}
            </Button>
          )
        }
      >
        <Form
          submit={t`Save name`}
          status={rename}
          isDisabled={name === "" || name === account.display_name}
          onSubmit={() => rename.mutate(name, { onSuccess })}
        >
          <Field
            label={t`Your name`}
            hint={t`We’ll call this name when your drink is ready.`}
            name="display_name"
            autoComplete="nickname"
            required
            maxLength={120}
            value={displayName}
            error={fieldError(rename.error, "/display_name")}
            onChange={(event) => setDisplayName(event.currentTarget.value)}
          />
        </Form>
      </Section>
      <AllergensForm avoided={account.allergens ?? []} />
    </>
  );
}

/** Lets the user select their allergies. Each tap is saved at once. */
function AllergensForm({ avoided }: { avoided: readonly string[] }) {
  const avoid = useSaveAllergies();
  // Shows a change optimistically while it is being saved.
  const isChosen = (one: Allergen) =>
    avoid.isPending && avoid.variables.allergen === one ? avoid.variables.isAvoided : avoided.includes(one);
  return (
    <Section
      title={t`Allergies`}
      hint={t`We’ll flag drinks that contain these on every menu. Always tell the bar about your allergies too.`}
    >
      <div className="cluster">
        {ALLERGENS.map((allergen) => (
          <Chip
            key={allergen}
            label={nameAllergen(allergen)}
            checked={isChosen(allergen)}
            disabled={avoid.isPending}
            onChange={(event) => avoid.mutate({ allergen, isAvoided: event.currentTarget.checked })}
          />
        ))}
      </div>
      {avoid.isError && <Notice tone="bad">{describeError(avoid.error)}</Notice>}
    </Section>
  );
}
