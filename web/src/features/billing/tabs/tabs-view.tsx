import { t } from "@lingui/core/macro";
import { useState } from "react";
import { listTabs } from "~/client/sdk.gen";
import { Button } from "~/components/button";
import { Dialog } from "~/components/dialog";
import { Main, useDocumentTitle } from "~/components/page";
import { FilterBar, Search, Segments } from "~/components/staff/filter-bar";
import { Loaded } from "~/components/staff/section";
import { PageHeader } from "~/components/staff/staff-page";
import { EmptyState, Notice } from "~/components/states";
import { useOpenTabs, usePages, useTab, useTerms } from "./api";
import { NameForm } from "./changing/arranging-forms";
import { NumberSearch, Paged } from "./parts/paged";
import { TabList } from "./tab-list";
import { TabView, useGoToTab } from "./tab-view";
import styles from "./tabs.module.css";
import { findTabs } from "./words";

interface TabsViewProps {
  bar: string;
  /** The selected tab. */
  tabId: string | undefined;
}

/** The list of tabs, with the selected one beside it. A narrow screen shows one of the two. */
export function TabsView({ bar, tabId }: TabsViewProps) {
  const title = t({ message: "Tabs", context: "what guests owe" });
  const terms = useTerms(bar).data;
  const open = useOpenTabs(bar);
  const [status, setStatus] = useState<"open" | "settled">("open");
  const [search, setSearch] = useState("");
  const [number, setNumber] = useState<number>();
  const [isOpening, setIsOpening] = useState(false);
  const goToTab = useGoToTab(bar);
  useDocumentTitle(title);
  return (
    <Main width="full">
      <div className={styles.panes} data-has-selection={tabId !== undefined}>
        <div className={styles.listPane}>
          <PageHeader
            title={title}
            primary={terms?.is_on && <Button onClick={() => setIsOpening(true)}>{t`New tab`}</Button>}
          />
          {terms?.is_on === false && (
            <Notice tone="plain">{t`Tabs are off for guests’ own orders. You can start a tab at the register.`}</Notice>
          )}
          <FilterBar>
            <Segments
              label={t`Show`}
              value={status}
              options={[
                ["open", t({ message: "Open", context: "Tabs" }), open.data?.length],
                ["settled", t`Settled`],
              ]}
              onChange={setStatus}
            />
            {status === "open" && <Search label={t`Name, table or number`} value={search} onChange={setSearch} />}
            {status === "settled" && <NumberSearch label={t`Tab number`} value={number} onChange={setNumber} />}
          </FilterBar>
          <div className={styles.rows}>
            {status === "open" ? <OpenTabs {...{ bar, tabId, search }} /> : <SettledTabs {...{ bar, tabId, number }} />}
          </div>
        </div>
        <div className={styles.tabPane}>
          {tabId === undefined ? (
            <p className="aside">{t`Select a tab to see its bill.`}</p>
          ) : (
            <SelectedTab key={tabId} bar={bar} tabId={tabId} />
          )}
        </div>
      </div>
      {isOpening && (
        <Dialog title={t`New tab`} onClose={() => setIsOpening(false)}>
          <NameForm
            bar={bar}
            onChanged={(tab) => {
              setIsOpening(false);
              goToTab(tab);
            }}
          />
        </Dialog>
      )}
    </Main>
  );
}

function OpenTabs({ bar, tabId, search }: TabsViewProps & { search: string }) {
  return (
    <Loaded query={useOpenTabs(bar)} label={t`Loading`}>
      {(tabs) => {
        const found = findTabs(tabs, search);
        if (found.length > 0) return <TabList bar={bar} tabs={found} currentId={tabId} />;
        if (tabs.length > 0) return <p className="aside">{t`No open tab matches your search.`}</p>;
        return (
          <EmptyState title={t`All tabs are settled`}>
            <p>{t`A tab opens with the first order.`}</p>
          </EmptyState>
        );
      }}
    </Loaded>
  );
}

function SettledTabs({ bar, tabId, number }: TabsViewProps & { number: number | undefined }) {
  const query = usePages(bar, `settled${number ?? ""}`, (options) =>
    listTabs({ ...options, query: { ...options.query, status: "settled", number } }),
  );
  return (
    <Paged query={query} number={number}>
      {(tabs) => <TabList bar={bar} tabs={tabs} currentId={tabId} />}
    </Paged>
  );
}

function SelectedTab({ bar, tabId }: { bar: string; tabId: string }) {
  const query = useTab(bar, tabId);
  return (
    <Loaded query={useTerms(bar)} label={t`Loading`}>
      {(terms) => (
        <Loaded query={query} label={t`Loading`}>
          {(tab) => <TabView {...{ bar, tab, terms }} />}
        </Loaded>
      )}
    </Loaded>
  );
}
