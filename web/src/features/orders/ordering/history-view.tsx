import { t } from "@lingui/core/macro";
import { Link } from "@tanstack/react-router";
import { useState, type ComponentType } from "react";
import { Button, ButtonLink } from "~/components/button";
import { FilterForm } from "~/components/filters/filter-form";
import { useUrlFilters, type Filters } from "~/components/filters/url-filters";
import { EmptyState, ErrorState, Pill, Skeleton } from "~/components/states";
import { withChoices } from "~/lib/choices";
import { joinNames } from "~/lib/lists";
import { formatPrice } from "~/lib/money";
import { formatRelative, useNow } from "~/lib/time";
import { hasEnded, orderStatusTexts } from "~/lib/order-status";
import { useOrderAgain } from "./again";
import { useMenuNames } from "./menu-names";
import { useMyOrderBars, useMyOrders, type Order } from "./orders-api";
import styles from "./history.module.css";

/** Lists the account's orders, newest first. `TabLink` links to the guest's tab at the most recent bar. */
export function HistoryView({ TabLink }: { TabLink: ComponentType<{ barId: string }> }) {
  const [filters, setFilters] = useUrlFilters(["from", "to", "bar", "drink"]);
  const isFiltered = Object.keys(filters).length > 0;
  const [isSearching, setIsSearching] = useState(isFiltered);
  const orders = useMyOrders(filters);
  const now = useNow(30_000);
  const items = orders.data?.pages.flatMap((page) => page.items) ?? [];
  const isEmpty = orders.data !== undefined && items.length === 0;
  if (isEmpty && !isFiltered) {
    return (
      <EmptyState
        title={t`You haven’t ordered yet`}
        action={
          <ButtonLink look="primary" to="/">
            {t`Browse menu`}
          </ButtonLink>
        }
      >
        <p>{t`Your current and past orders will appear here.`}</p>
      </EmptyState>
    );
  }
  return (
    <>
      {items[0] !== undefined && <TabLink barId={items[0].bar_id} />}
      <details
        className={styles.filters}
        open={isSearching || isFiltered}
        onToggle={(event) => setIsSearching(event.currentTarget.open)}
      >
        <summary>{t`Filter`}</summary>
        {(isSearching || isFiltered) && <HistoryFilters filters={filters} onChange={setFilters} />}
      </details>
      {orders.isPending && <Skeleton rows={4} label={t`Loading your orders`} />}
      {orders.isLoadingError && <ErrorState error={orders.error} onRetry={() => void orders.refetch()} />}
      {isEmpty && <p role="status">{t`No orders match your filters.`}</p>}
      <ul className={styles.orders}>
        {items.map((order) => (
          <HistoryRow key={order.id} order={order} now={now} />
        ))}
      </ul>
      {orders.hasNextPage && (
        <Button wide disabled={orders.isFetchingNextPage} onClick={() => void orders.fetchNextPage()}>
          {orders.isFetchingNextPage ? t`Loading…` : t`Show older orders`}
        </Button>
      )}
    </>
  );
}

function HistoryFilters(props: { filters: Filters; onChange(filters: Filters): void }) {
  const options = useMyOrderBars().map(({ id, name }) => [id, name] as const);
  return (
    <FilterForm
      {...props}
      fields={[
        { name: "bar", label: t({ message: "Bar", context: "venue" }), options },
        { name: "drink", label: t`Drink` },
      ]}
    />
  );
}

function HistoryRow({ order, now }: { order: Order; now: number }) {
  const text = orderStatusTexts(order);
  const again = useOrderAgain();
  const { number } = order;
  const names = useMenuNames(order.bar_id);
  const drinks = order.lines.map(({ product_id: id, name, quantity, choices }) => {
    const called = withChoices(names.drink(id, name).text, choices, names);
    return quantity > 1 ? `${quantity} × ${called}` : called;
  });
  return (
    <li className={styles.card}>
      <Link
        to="/orders/$orderId"
        params={{ orderId: order.id }}
        className={styles.order}
        data-testid="history-order"
        data-order-id={order.id}
      >
        <span className={styles.top}>
          <strong className="number">{t`Order ${number}`}</strong>
          <Pill tone={text.tone}>{text.short}</Pill>
        </span>
        <span className={styles.drinks}>{joinNames(drinks)}</span>
        <span className={styles.bottom}>
          <span>{formatRelative(order.placed_at, now)}</span>
          <span className="number">{formatPrice(order.total_minor, order.currency)}</span>
        </span>
      </Link>
      {(hasEnded(order.status) || order.is_left_over) && (
        <span className={styles.again}>
          <Button
            aria-label={t`Reorder: order ${number}`}
            disabled={again.isPending}
            onClick={() => again.mutate(order)}
          >
            {t`Reorder`}
          </Button>
        </span>
      )}
    </li>
  );
}
