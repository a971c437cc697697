import { t } from "@lingui/core/macro";
import { useQuery } from "@tanstack/react-query";
import type { ReactNode } from "react";
import { getSiteSettings, listManagedAccounts, listManagedBars } from "~/client/sdk.gen";
import { ErrorState, Notice, Skeleton } from "~/components/states";
import { unwrap } from "~/lib/api";
import { isProblem } from "~/lib/problem";
import { useProfile } from "~/lib/session";
import { AccountRow } from "./account-row";
import { BarRow } from "./bar-row";
import { Invitations } from "./invitations";
import { SearchList } from "./search-list";
import { SettingsForm } from "./settings-form";

/** The admin page. `children` are further sections, shown to administrators only. */
export function AdminView({ children }: { children?: ReactNode }) {
  const profile = useProfile();
  const isDenied = profile.data !== undefined && profile.data.is_administrator !== true;
  const { data, error, isPending, refetch } = useQuery({
    queryKey: ["admin", "settings"],
    queryFn: () => unwrap(getSiteSettings()),
    enabled: !profile.isPending && !isDenied,
  });
  if (isDenied || isProblem(error, "administrator_required"))
    return <Notice tone="plain">{t`Only this site’s administrators can do this.`}</Notice>;
  if (isPending) return <Skeleton rows={4} label={t`Administration`} />;
  if (data === undefined) return <ErrorState error={error} onRetry={() => void refetch()} />;
  return (
    <>
      <SettingsForm saved={data} />
      <Invitations />
      <SearchList
        name="bars"
        title={t`Bars`}
        label={t`Name or web address`}
        list={(query) => unwrap(listManagedBars({ query }))}
      >
        {(bar) => <BarRow key={bar.id} bar={bar} defaultQuota={data.storage_mib_max} />}
      </SearchList>
      <SearchList
        name="accounts"
        title={t`Accounts`}
        label={t`Name or email`}
        list={(query) => unwrap(listManagedAccounts({ query }))}
      >
        {(account) => <AccountRow key={account.id} account={account} />}
      </SearchList>
      {children}
    </>
  );
}
