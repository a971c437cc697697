import { t } from "@lingui/core/macro";
import { useQuery } from "@tanstack/react-query";
import { resolveTableLink } from "~/client/sdk.gen";
import { Redirect } from "~/components/redirect";
import { EmptyState, ErrorState, Skeleton } from "~/components/states";
import { unwrap } from "~/lib/api";
import { isProblem } from "~/lib/problem";

/** Forwards a short link to its table's menu. */
export function ShortLink({ code }: { code: string }) {
  const isComplete = /^[0-9a-z]{12}$/i.test(code);
  const link = useQuery({
    queryKey: ["short-link", code],
    queryFn: () => unwrap(resolveTableLink({ body: { short_code: code } })),
    enabled: isComplete,
    gcTime: 0, // The host may replace the link at any time.
  });
  if (link.data !== undefined) {
    const { bar, table_id: tableId, code: hash } = link.data;
    return <Redirect to="/bars/$bar/tables/$tableId" params={{ bar, tableId }} hash={hash} />;
  }
  if (!isComplete || isProblem(link.error, "table_code_invalid", "bar_not_found"))
    return (
      <EmptyState title={t`This link doesn’t work`}>
        <p>{t`It may be incomplete or have been replaced. Ask your host for the current one.`}</p>
      </EmptyState>
    );
  if (link.isError) return <ErrorState error={link.error} onRetry={() => void link.refetch()} />;
  return <Skeleton rows={4} label={t`Opening the menu`} />;
}
