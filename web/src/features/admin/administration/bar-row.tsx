import { t } from "@lingui/core/macro";
import { deleteManagedBar, updateManagedBar } from "~/client/sdk.gen";
import type { ManagedBarAnswer, ManagedBarRequest } from "~/client/types.gen";
import { ListRow } from "~/components/staff/list";
import { Pill } from "~/components/states";
import { unwrap } from "~/lib/api";
import { useEdited } from "~/lib/form-state";
import { localized } from "~/lib/formats";
import { downloadBar, useChange } from "./api";
import { QuotaField } from "./settings-form";

const numbers = localized((locale) => new Intl.NumberFormat(locale, { maximumFractionDigits: 2 }));

export function BarRow({ bar, defaultQuota }: { bar: ManagedBarAnswer; defaultQuota: number }) {
  const usedMib = bar.storage_bytes / 2 ** 20;
  const quota = bar.storage_mib_max || defaultQuota;
  const path = { bar: bar.id };
  const [typedQuota, setTypedQuota, resetQuota] = useEdited(bar.storage_mib_max);
  const change = useChange("bars", (body: ManagedBarRequest) => unwrap(updateManagedBar({ path, body })));
  const remove = useChange("bars", () => unwrap(deleteManagedBar({ path })));
  const download = useChange("exports", downloadBar);
  const asking = (label: string, text: string) => ({
    label,
    isDanger: true,
    confirm: { question: bar.name, answer: label, text },
  });
  return (
    <ListRow
      title={bar.name}
      badge={
        <>
          {bar.is_suspended && <Pill tone="bad">{t({ message: "Suspended", context: "bar" })}</Pill>}{" "}
          <Pill tone={quota > 0 && usedMib >= quota ? "warn" : "plain"}>
            {`${(quota > 0 ? [usedMib, quota] : [usedMib]).map((mib) => numbers().format(mib)).join(" / ")} MiB`}
          </Pill>
        </>
      }
      detail={`${bar.slug} · ${bar.owner_email}`}
      menu={[
        { label: t`Export data`, isDisabled: download.isPending, onAction: () => download.mutate(bar.slug) },
        {
          label: t`Set quota`,
          confirm: {
            question: bar.name,
            answer: t`Save`,
            text: t`A bar over its quota still takes orders, but can’t add drinks, ingredients or photos.`,
            field: (
              <QuotaField
                label={t`Storage (MiB)`}
                placeholder={t`Site default`}
                value={typedQuota}
                onChange={setTypedQuota}
              />
            ),
          },
          onAction: () => change.mutate({ storage_mib_max: typedQuota }, { onSuccess: resetQuota }),
        },
        {
          ...(bar.is_suspended
            ? { label: t`End suspension` }
            : asking(t`Suspend`, t`Guests and staff will lose access. Its data is kept until you delete the bar.`)),
          onAction: () => change.mutate({ is_suspended: !bar.is_suspended }),
        },
        bar.is_suspended && {
          ...asking(
            t`Delete bar`,
            t`Its menu, stock, orders and receipts will be erased. Export them first if you need to keep records.`,
          ),
          onAction: () => remove.mutate(),
        },
      ]}
    />
  );
}
