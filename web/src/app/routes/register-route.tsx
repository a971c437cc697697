import { t } from "@lingui/core/macro";
import { NoCharges } from "~/app/staff/no-charges";
import { RegisterChoices } from "~/app/staff/register-choices";
import { Main, useDocumentTitle } from "~/components/page";
import { Loaded } from "~/components/staff/section";
import { SwitchStaff } from "~/features/bars/staff/switch-staff";
import { useCounterMenu } from "~/features/billing/tabs/register/api";
import { NeedsConnection } from "~/features/billing/tabs/register/needs-connection";
import { RegisterView } from "~/features/billing/tabs/register/register-view";
import { useCharges } from "~/lib/charging";
import { useIsOnline } from "~/lib/connection";
import { useRegisterSetup } from "~/lib/register-setup";

export function RegisterRoute({ bar }: { bar: string }) {
  const title = t({ message: "Register", context: "point of sale" });
  const query = useCounterMenu(bar);
  useRegisterSetup(bar); // The favourites load together with the menu, so that they do not move the grid later.
  const isOnline = useIsOnline();
  useDocumentTitle(title);
  if (useCharges(bar) === false) return <NoCharges bar={bar} title={title} />;
  return (
    <Main width="full">
      <h1 className="visually-hidden">{title}</h1>
      {query.data === undefined && !isOnline ? (
        <NeedsConnection />
      ) : (
        <Loaded query={query} label={t`Loading menu`}>
          {(menu) => <RegisterView bar={bar} menu={menu} Choices={RegisterChoices} staff={<SwitchStaff bar={bar} />} />}
        </Loaded>
      )}
    </Main>
  );
}
