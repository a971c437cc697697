import { t } from "@lingui/core/macro";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { getTill, listReceipts, listTillReports } from "~/client/sdk.gen";
import type { TillReportAnswer } from "~/client/types.gen";
import { Button } from "~/components/button";
import { Dialog } from "~/components/dialog";
import { FilterBar, Segments } from "~/components/staff/filter-bar";
import { List, ListRow } from "~/components/staff/list";
import { Loaded, Section } from "~/components/staff/section";
import { StaffPage } from "~/components/staff/staff-page";
import { useBar } from "~/lib/bar";
import { timezoneAt, type BarClock } from "~/lib/bar-timezone";
import { formatMoney } from "~/lib/money";
import { useOwnCashier } from "~/lib/register-setup";
import { useIsOwner } from "~/lib/session";
import { sumOf } from "../amounts";
import { read, useOpenTabs, usePages } from "../api";
import { Figures, Paper } from "../parts/figures";
import { NumberSearch, Paged } from "../parts/paged";
import { titleOf } from "../paying/receipt";
import { ReceiptDialog } from "../paying/receipt-dialog";
import { formatBusinessDay, formatMoment, joinParts, nameMethod, numberTab } from "../words";
import { ClosingForm, FloatForm, MovementForm } from "./drawer-forms";
import { ExportForm } from "./export-form";
import { describeDifference, figuresOf, headOf, nameReport } from "./report";

type DrawerTask = "float" | "movement" | "closing";

/** Shows the cash drawer since the last closing, all receipts and, for owners, the closed days. */
export function TillView({ bar }: { bar: string }) {
  const barQuery = useBar(bar);
  const place = barQuery.data;
  const query = useQuery({ queryKey: ["tabs", bar, "till"], queryFn: () => read(bar, getTill) });
  const [part, setPart] = useState<"drawer" | "receipts" | "reports">("drawer");
  const [task, setTask] = useState<DrawerTask | null>(null);
  const [report, setReport] = useState<TillReportAnswer | null>(null);
  const reports = useIsOwner(bar) ? [["reports", t`Daily reports`] as const] : [];
  const mayClose = useOwnCashier(bar)?.may_close_till;
  const till = query.data;
  const overpaid = useOpenTabs(bar).data?.filter((tab) => tab.balance_minor < 0) ?? [];
  const refunds = { tabCount: overpaid.length, minor: sumOf(overpaid, (tab) => -tab.balance_minor) };
  const titles = { float: t`Open till`, movement: t`Pay in or out`, closing: t`Count and close` };
  const [first, ...others] = [
    ...(till?.is_float_stated === false ? (["float"] as const) : []),
    ...(mayClose ? (["closing"] as const) : []),
    "movement" as const,
  ].map((one) => ({ label: titles[one], onAction: () => setTask(one) }));
  const close = () => setTask(null);
  return (
    <StaffPage
      title={t`Till`}
      primary={
        till && (
          <Button look="primary" onClick={first?.onAction}>
            {first?.label}
          </Button>
        )
      }
      menu={till && others}
    >
      <Segments
        label={t`Show`}
        value={part}
        options={[["drawer", t`Current`], ["receipts", t`Receipts`], ...reports]}
        onChange={setPart}
      />
      {part === "drawer" && (
        <Loaded query={query} label={t`Loading`}>
          {(current) => (
            <Section title={t`Since the last closing`} data-testid="till">
              <Figures blocks={figuresOf(current, refunds)} currency={current.currency} />
            </Section>
          )}
        </Loaded>
      )}
      {part === "receipts" && (
        <Loaded query={barQuery} label={t`Loading`}>
          {(clock) => <Receipts bar={bar} clock={clock} />}
        </Loaded>
      )}
      {part === "reports" && <Reports bar={bar} onReport={setReport} />}
      {task !== null && till !== undefined && (
        <Dialog title={titles[task]} onClose={close}>
          {task === "float" && <FloatForm bar={bar} till={till} onBooked={close} />}
          {task === "movement" && <MovementForm bar={bar} till={till} onBooked={close} />}
          {task === "closing" && (
            <ClosingForm
              bar={bar}
              till={till}
              refundsMinor={refunds.minor}
              onBooked={(closed) => {
                close();
                setReport(closed);
              }}
            />
          )}
        </Dialog>
      )}
      {report !== null && place !== undefined && (
        <Dialog title={nameReport(report)} hasHiddenTitle onClose={() => setReport(null)}>
          <div className="stack">
            <Paper
              subject={joinParts(nameReport(report), place.name)}
              blocks={[headOf(report, place), ...figuresOf(report)]}
              currency={report.currency}
            />
          </div>
        </Dialog>
      )}
    </StaffPage>
  );
}

function Receipts({ bar, clock }: { bar: string; clock: BarClock }) {
  const [number, setNumber] = useState<number>();
  const query = usePages(bar, `receipts${number ?? ""}`, (options) =>
    listReceipts({ ...options, query: { ...options.query, number } }),
  );
  const [id, setId] = useState<string | null>(null);
  return (
    <>
      <FilterBar>
        <NumberSearch label={t`Receipt number`} value={number} onChange={setNumber} />
      </FilterBar>
      <Paged query={query} number={number}>
        {(receipts) => (
          <List>
            {receipts.map((receipt) => (
              <ListRow
                key={receipt.id}
                title={joinParts(titleOf(receipt), !receipt.is_adjustment && nameMethod(receipt.method))}
                detail={joinParts(
                  numberTab(receipt.tab_number),
                  formatMoment(receipt.at, timezoneAt(clock, receipt.at)),
                )}
                end={formatMoney(receipt.total_minor, receipt.currency)}
                target={{ onAction: () => setId(receipt.id) }}
              />
            ))}
          </List>
        )}
      </Paged>
      {id !== null && <ReceiptDialog bar={bar} id={id} onClose={() => setId(null)} />}
    </>
  );
}

function Reports({ bar, onReport }: { bar: string; onReport(report: TillReportAnswer): void }) {
  const query = usePages(bar, "reports", (options) => listTillReports(options));
  const [isExporting, setIsExporting] = useState(false);
  const newest = query.data?.[0];
  return (
    <>
      {newest !== undefined && <Button onClick={() => setIsExporting(true)}>{t`Accounting export`}</Button>}
      <Paged query={query}>
        {(reports) => (
          <List>
            {reports.map((report) => (
              <ListRow
                key={report.id}
                title={nameReport(report)}
                detail={joinParts(
                  formatBusinessDay(dayOf(report)),
                  describeDifference(report.difference_minor, report.currency),
                )}
                end={formatMoney(
                  sumOf(report.methods, (one) => one.total_minor),
                  report.currency,
                )}
                target={{ onAction: () => onReport(report) }}
              />
            ))}
          </List>
        )}
      </Paged>
      {isExporting && newest !== undefined && (
        <Dialog title={t`Accounting export`} onClose={() => setIsExporting(false)}>
          <ExportForm bar={bar} currency={newest.currency} day={dayOf(newest)} />
        </Dialog>
      )}
    </>
  );
}

function dayOf(report: TillReportAnswer): string {
  return report.business_day ?? report.closed_at.slice(0, 10);
}
