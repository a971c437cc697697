"""Set-based queries on the flushed state, for lists and searches.

Paged queries take a `limit` (1..200) and an opaque `cursor`. An invalid cursor raises
InvalidCursor, and a timeout raises DatabaseUnavailable. Each method states its ordering, which is
stable under inserts, and follows the log. A malformed id matches nothing.
"""

from collections.abc import Callable, Collection, Sequence
from typing import Any, Final
from uuid import UUID

import asyncpg

from bitebyte.domain.accounts.account import Account
from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.bars.guests import Guest
from bitebyte.domain.inventory.aliases import alias_scope
from bitebyte.domain.inventory.batch_contents import contents_in
from bitebyte.domain.inventory.delivery import Delivery
from bitebyte.domain.inventory.ingredient import Ingredient
from bitebyte.domain.inventory.kinds import BarKinds
from bitebyte.domain.inventory.ledger import Alert, AlertState, StockMovement
from bitebyte.domain.inventory.stocktake import Stocktake
from bitebyte.domain.kernel.audit_event import AuditEvent
from bitebyte.domain.kernel.entity import Entity
from bitebyte.domain.kernel.ids import is_id
from bitebyte.domain.kernel.limits import HOME_ORDER_WAIT_S
from bitebyte.domain.kernel.names import NameClaim, fold
from bitebyte.domain.kernel.view import Rows
from bitebyte.domain.menu.choices import BarChoices, ingredients_of
from bitebyte.domain.menu.host_notes import HostNote
from bitebyte.domain.menu.kind_lines import has_kinds, with_bottles
from bitebyte.domain.menu.product import Product, ProductStatus, RecipeRevision
from bitebyte.domain.notifications.webhook import Webhooks
from bitebyte.domain.orders.order import Order
from bitebyte.domain.orders.status import OrderStatus
from bitebyte.repository.reads.access_queries import AccessQueries
from bitebyte.repository.reads.audit_search import AuditSearch
from bitebyte.repository.reads.bar_rows import BarRows
from bitebyte.repository.reads.cursors import NameCursor, TimeCursor, decode_cursor, encode_cursor
from bitebyte.repository.reads.future_rows import FutureRows
from bitebyte.repository.reads.inbox import InboxSources, Notification, inbox_sources
from bitebyte.repository.reads.ingredient_uses import IngredientUses
from bitebyte.repository.reads.log_order import compared_with, order_by
from bitebyte.repository.reads.notification_queries import NotificationQueries
from bitebyte.repository.reads.opening_counts import OpeningCountQueries
from bitebyte.repository.reads.order_filter import ALL_ORDERS, OrderFilter, order_condition
from bitebyte.repository.reads.order_totals import OrderTotals
from bitebyte.repository.reads.reader import Reader
from bitebyte.repository.reads.reports import CLOCKS_APART_MS_MAX, ReportQueries
from bitebyte.repository.reads.reversal_queries import NET_MOVEMENTS, ReversalQueries
from bitebyte.repository.reads.shift_queries import ShiftQueries
from bitebyte.repository.reads.story_queries import StoryQueries
from bitebyte.repository.reads.tab_queries import TabQueries
from bitebyte.repository.reads.word_match import matches_words, word_patterns
from bitebyte.repository.tables import (
    ALERTS,
    AUDIT_EVENTS,
    BARS,
    BATCH_RECIPES,
    DELIVERIES,
    GUESTS,
    INGREDIENT_CONTENTS,
    INGREDIENTS,
    ORDERS,
    PRODUCT_CHOICES,
    PRODUCTS,
    RECIPE_REVISIONS,
    STOCK_MOVEMENTS,
    STOCKTAKES,
    TABLES,
    WEBHOOKS,
    Table,
)
from bitebyte.repository.types import Page, PastStock

PAGE_ITEMS_MAX: Final = 200

_FIRST_ID: Final = "00000000-0000-0000-0000-000000000000"
_LAST_ID: Final = "ffffffff-ffff-ffff-ffff-ffffffffffff"
_FIRST_AT_MS: Final = -1
_LAST_AT_MS: Final = 2**63 - 1


_TIME_COLUMNS: Final = {
    ALERTS: "opened_at_ms",
    AUDIT_EVENTS: "at_ms",
    DELIVERIES: "received_at_ms",
    GUESTS: "joined_at_ms",
    ORDERS: "placed_at_ms",
    STOCK_MOVEMENTS: "at_ms",
    STOCKTAKES: "started_at_ms",
}


def _by_time(table: Table, where: str = "bar_id = $1", *, oldest_first: bool = False) -> str:
    """Builds a query ordered by time: $1 is the filter, ($2, $3) the cursor and $4 the limit."""
    compare, direction = (">", "ASC") if oldest_first else ("<", "DESC")
    time_column = _TIME_COLUMNS[table]
    return (
        f"SELECT {table.select_list} FROM {table.name}"
        f" WHERE {where} AND {compared_with(table, time_column, compare, '$2', '$3')}"
        f" {order_by(table, time_column, direction)} LIMIT $4"
    )


def _by_state_and_time(
    table: Table, state_column: str, *, oldest_first: bool = False, where: str = "true"
) -> str:
    """Builds a query like `_by_time` for the states in $5. It reads one page per state in index
    order and merges them, because a single scan over all states would have to sort every row."""
    direction = "ASC" if oldest_first else "DESC"
    where = f"bar_id = $1 AND {state_column} = wanted_state AND {where}"
    of_state = _by_time(table, where, oldest_first=oldest_first).replace(table.select_list, "*", 1)
    return (
        f"SELECT {table.select_list}"
        f" FROM unnest($5::text[]) AS wanted_state CROSS JOIN LATERAL ({of_state}) AS {table.name}"
        f" {order_by(table, _TIME_COLUMNS[table], direction)} LIMIT $4"
    )


_BARS: Final = f"""
SELECT {BARS.select_list} FROM bars WHERE (name_folded, id) > ($1, $2) AND is_listed
AND NOT EXISTS (SELECT FROM bar_standings WHERE bar_id = bars.id AND is_suspended)
ORDER BY name_folded, bars.id LIMIT $3
"""
_BARS_BY_ID_SUFFIX: Final = f"""
SELECT {BARS.select_list} FROM bars WHERE right(bars.id::text, 4) = $1
ORDER BY bars.id LIMIT {PAGE_ITEMS_MAX}
"""
_SEARCH_BARS: Final = f"""
SELECT {BARS.select_list} FROM bars WHERE (name_folded, id) > ($1, $2)
AND {matches_words("name || ' ' || slug", "$4")}
AND NOT EXISTS (SELECT FROM bar_standings WHERE bar_id = bars.id AND deleted_at_ms IS NOT NULL)
ORDER BY name_folded, bars.id LIMIT $3
"""
_SEARCH_ACCOUNTS: Final = f"""
SELECT {TABLES[Account.KIND].select_list}
FROM name_claims JOIN accounts ON accounts.id = nullif(holder_id, '')::uuid
WHERE scope = 'email' AND name > $1
AND {matches_words("name || ' ' || display_name", "$3")}
ORDER BY name LIMIT $2
"""
_OWNED_BAR_COUNT: Final = (
    "SELECT count(*) FROM bar_members WHERE account_id = $1 AND role = 'owner'"
)
_BARS_OF_MEMBER: Final = f"""
SELECT {BARS.select_list} FROM bar_members JOIN bars ON bars.id = bar_members.bar_id
WHERE bar_members.account_id = $1 AND role <> ''
ORDER BY name_folded, bars.id LIMIT {PAGE_ITEMS_MAX}
"""
_INGREDIENTS: Final = f"""
SELECT {INGREDIENTS.select_list} FROM ingredients
WHERE bar_id = $1 AND removed_at_ms = 0 AND (name_folded, id) > ($2, $3)
ORDER BY name_folded, ingredients.id LIMIT $4
"""
_INGREDIENTS_ALL: Final = f"""
SELECT {INGREDIENTS.select_list} FROM ingredients WHERE bar_id = $1 AND ($2 OR removed_at_ms = 0)
ORDER BY name_folded, ingredients.id
"""
_PRODUCTS: Final = f"""
SELECT {PRODUCTS.select_list} FROM products WHERE bar_id = $1 AND status = ANY ($2::text[])
ORDER BY min(position) OVER (PARTITION BY section), section, position, products.id
"""
_CHOICES: Final = f"SELECT {PRODUCT_CHOICES.select_list} FROM product_choices WHERE bar_id = $1"
_CONTENTS: Final = (
    f"SELECT {INGREDIENT_CONTENTS.select_list} FROM ingredient_contents WHERE bar_id = $1"
)
_BAR_KINDS: Final = f"SELECT {TABLES[BarKinds.KIND].select_list} FROM bar_kinds WHERE bar_id = $1"
_BARS_WITHOUT_POURS: Final = """
SELECT id::text FROM bars
WHERE id > $1 AND NOT EXISTS (SELECT FROM menu_pours WHERE bar_id = bars.id AND is_complete)
ORDER BY id LIMIT $2"""
_BARS_WITH_UNLINKED_LINES: Final = """
SELECT DISTINCT bar_id::text FROM products
WHERE bar_id > $1 AND details -> 8 -> 0 IS NOT NULL  -- unfinished_lines
  AND details -> 8 -> 0 -> 4 ->> 0 IS NULL  -- stock
ORDER BY 1 LIMIT $2"""
_BATCH_RECIPES: Final = f"SELECT {BATCH_RECIPES.select_list} FROM batch_recipes WHERE bar_id = $1"
_ALIASES: Final = """
SELECT scope, name, holder_id FROM name_claims WHERE scope = $2
AND holder_id IN (SELECT id::text FROM ingredients WHERE bar_id = $1 AND removed_at_ms = 0)
"""
_HOST_NOTES: Final = f"SELECT {TABLES[HostNote.KIND].select_list} FROM host_notes WHERE bar_id = $1"
_RECIPE_REVISIONS: Final = f"""
SELECT {RECIPE_REVISIONS.select_list} FROM recipe_revisions WHERE product_id = $1
ORDER BY recipe_version DESC LIMIT {PAGE_ITEMS_MAX}
"""
_MOVEMENTS_OF_INGREDIENT: Final = _by_time(STOCK_MOVEMENTS, "ingredient_id = $1 AND bar_id = $5")
_STOCK_AT: Final = f"""
SELECT {INGREDIENTS.select_list}, (on_hand - coalesce(later.delta, 0))::bigint,
       {STOCK_MOVEMENTS.select_list}
FROM ingredients
LEFT JOIN (
    SELECT ingredient_id, sum(delta_base) AS delta FROM ({NET_MOVEMENTS}) AS net_movements
    WHERE at_ms > $2 GROUP BY ingredient_id
) AS later ON later.ingredient_id = ingredients.id
LEFT JOIN LATERAL (
    SELECT * FROM stock_movements AS of_one
    WHERE of_one.ingredient_id = ingredients.id AND of_one.at_ms <= $2
    ORDER BY of_one.at_ms DESC, of_one.log_index DESC, of_one.id DESC LIMIT 1
) AS stock_movements ON true
WHERE ingredients.bar_id = $1 AND ingredients.created_at_ms <= $2
AND (removed_at_ms = 0 OR removed_at_ms > $2)
ORDER BY name_folded, ingredients.id
"""
_USED_BY_DAY: Final = f"""
WITH RECURSIVE kept (source_id, kept_id) AS (
    SELECT id, id::text FROM ingredients WHERE bar_id = $1 AND removed_at_ms = 0
    UNION ALL
    SELECT id, kept_id FROM ingredients JOIN kept ON merged_into_id = source_id::text
    WHERE bar_id = $1
)
SELECT kept_id, width_bucket(at_ms, $2::bigint[]) - 1, sum(-delta_base)::bigint
FROM ({NET_MOVEMENTS}) AS net_movements JOIN kept ON source_id = ingredient_id
WHERE at_ms >= ($2::bigint[])[1] AND kind IN ('consume', 'waste', 'batch_use')
GROUP BY 1, 2 HAVING sum(delta_base) < 0
"""
_FIRST_CONSUMED: Final = """
SELECT at_ms FROM stock_movements WHERE bar_id = $1 AND kind = 'consume' ORDER BY at_ms, id LIMIT 1
"""
_COUNTED_BEFORE_UPGRADE: Final = """
SELECT id::text, name FROM ingredients WHERE counted_at_ms = 0 AND id IN (
    SELECT ingredient_id FROM stock_movements
    WHERE bar_id = $1 AND order_id = $2 AND at_ms BETWEEN $3 AND $4
) AND EXISTS (
    SELECT FROM stock_movements
    WHERE ingredient_id = ingredients.id AND at_ms >= $3 AND kind = 'count'
    AND count_number IS NULL
    AND id NOT IN (SELECT reversing_id FROM stock_reversals WHERE bar_id = $1)
) ORDER BY name_folded, id
"""
_BARS_OF_CUSTOMER: Final = f"""
SELECT bar_id FROM orders WHERE customer_id = $1
GROUP BY bar_id ORDER BY max(placed_at_ms) DESC LIMIT {PAGE_ITEMS_MAX}
"""
# The calendar cannot give these times: an order from a slow clock is numbered in a later day.
# As in reports, clocks are at most a week apart, so only the first and the last week matter.
_TIMES_OF_DAYS: Final = f"""
WITH span AS MATERIALIZED (
    SELECT min(business_day)::date AS first, max(business_day)::date AS last FROM orders
    WHERE bar_id = $1 AND business_day BETWEEN $2 AND $3
)
SELECT coalesce(min(first_ms), 0), coalesce(max(last_ms) + 1, 0)
FROM span, generate_series(0, least(last - first, {CLOCKS_APART_MS_MAX // 86_400_000})) AS step,
unnest(ARRAY[first + step, last - step]) AS day, LATERAL (
    SELECT min(placed_at_ms) AS first_ms, max(placed_at_ms) AS last_ms FROM orders
    WHERE bar_id = $1 AND business_day = to_char(day, 'YYYY-MM-DD')
) AS times
"""
_LATEST_ORDERS: Final = f"""
SELECT {ORDERS.select_list} FROM unnest($2::text[]) AS wanted_state CROSS JOIN LATERAL (
    SELECT * FROM orders WHERE bar_id = $1 AND status = wanted_state
    {order_by(ORDERS, "placed_at_ms", "DESC")} LIMIT $3
) AS orders
"""
_WAIT_S: Final = (
    f"CASE bars.kind WHEN 'home' THEN {HOME_ORDER_WAIT_S} ELSE bars.accept_within_s END"
)
_BARS_OVERDUE: Final = f"""
SELECT bars.id::text FROM bars CROSS JOIN LATERAL (
    SELECT FROM orders WHERE bar_id = bars.id AND status = 'placed'
    AND placed_at_ms <= $1 - {_WAIT_S} * 1000 AND updated_at_ms <= $1 - {_WAIT_S} * 1000
    ORDER BY placed_at_ms LIMIT 1
) AS overdue ORDER BY bars.id
"""
_ALERTS: Final = _by_state_and_time(ALERTS, "state")
_WEBHOOKS: Final = f"SELECT {WEBHOOKS.select_list} FROM webhooks WHERE webhooks::text <> '[]'"
_WEBHOOK_COUNT: Final = """
SELECT coalesce(sum(json_array_length(webhooks)), 0)::bigint
FROM bar_members JOIN webhooks USING (bar_id) WHERE account_id = $1 AND role = 'owner'
"""

_ALL_STATUSES: Final = tuple(status.value for status in OrderStatus)
_ALL_STATES: Final = tuple(state.value for state in AlertState)


class Queries(Reader):
    """Lists and searches. Safe for concurrent use: 4 queries run at once, and others wait."""

    def __init__(self, pool: asyncpg.Pool) -> None:
        super().__init__(pool)
        self.access = AccessQueries(pool)
        self.audit_search = AuditSearch(pool)
        self.order_totals = OrderTotals(pool)
        self.shifts = ShiftQueries(pool)
        self.stories = StoryQueries(pool)
        self.tabs = TabQueries(pool)
        self.bar_rows = BarRows(pool)
        self.notifying = NotificationQueries(pool)
        self.future_rows = FutureRows(pool)
        self.reports = ReportQueries(pool)
        self.ingredient_uses = IngredientUses(pool)
        self.opening_counts = OpeningCountQueries(pool)
        self.reversals = ReversalQueries(pool)

    async def bars(self, limit: int, cursor: str | None = None) -> Page[Bar]:
        """Returns the listed bars that are not suspended, by folded name."""
        after = _decode_name_cursor(cursor, "bars")
        return await self._page(BARS, _by_name("bars"), limit, _BARS, *after)

    async def bars_by_id_suffix(self, suffix: str) -> tuple[Bar, ...]:
        """Returns the bars whose id ends in these four characters, even if suspended."""
        return await self._all(BARS, _BARS_BY_ID_SUFFIX, (), suffix)

    async def search_bars(self, text: str, limit: int, cursor: str | None = None) -> Page[Bar]:
        """Returns bars whose name or slug contains `text`, even if suspended, by folded name."""
        after, mark = _decode_name_cursor(cursor, "bars"), _by_name("bars")
        return await self._page(
            BARS, mark, limit, _SEARCH_BARS, *after, more=(word_patterns(text),)
        )

    async def search_accounts(
        self, text: str, limit: int, cursor: str | None = None
    ) -> Page[Account]:
        """Returns registered accounts whose email address and name match `text`, by address."""
        after, _ = _decode_name_cursor(cursor, "accounts")
        return await self._page(
            TABLES[Account.KIND],
            lambda last: encode_cursor(NameCursor("accounts", fold(last.email), last.id)),
            limit,
            _SEARCH_ACCOUNTS,
            after,
            more=(word_patterns(text),),
        )

    async def owned_bar_count(self, account_id: str) -> int:
        return await self._value(_OWNED_BAR_COUNT, account_id)

    async def bars_of_member(self, account_id: str) -> tuple[Bar, ...]:
        """Returns the first 200 bars that the account works at, by folded name."""
        return await self._all(BARS, _BARS_OF_MEMBER, (account_id,))

    async def ingredients(
        self, bar_id: str, limit: int, cursor: str | None = None
    ) -> Page[Ingredient]:
        """Returns a page of the bar's ingredients, by folded name."""
        after = _decode_name_cursor(cursor, "ingredients")
        return await self._page(
            INGREDIENTS, _by_name("ingredients"), limit, _INGREDIENTS, *after, ids=(bar_id,)
        )

    async def ingredients_all(
        self, bar_id: str, *, with_removed: bool = False
    ) -> tuple[Ingredient, ...]:
        """Returns all of the bar's ingredients, by folded name. History needs the removed ones."""
        return await self._all(INGREDIENTS, _INGREDIENTS_ALL, (bar_id,), with_removed)

    async def menu_rows(
        self, bar_id: str, *, statuses: tuple[ProductStatus, ...] = (ProductStatus.ACTIVE,)
    ) -> tuple[tuple[Product, ...], BarChoices, tuple[Ingredient, ...]]:
        """Returns the products, choices and ingredients. The last include all that the others
        name, even one that is merged or removed between the queries."""
        products = await self.products(bar_id, statuses=statuses)
        choices = await self.choices(bar_id)
        ever = await self.ingredients_all(bar_id, with_removed=True)
        named = set[str]()
        if any(one.removed_at_ms for one in ever):
            named = named.union(*(ingredients_of(one, choices.of(one.id)) for one in products))
        return products, choices, tuple(x for x in ever if not x.removed_at_ms or x.id in named)

    async def host_notes(self, bar_id: str) -> tuple[HostNote, ...]:
        """Returns the bar's ratings and notes, in no order."""
        return await self._all(TABLES[HostNote.KIND], _HOST_NOTES, (bar_id,))

    async def aliases(self, bar_id: str) -> dict[str, str]:
        """Returns a mapping from the bar's aliases to ingredient ids."""
        claims = await self._all(TABLES[NameClaim.KIND], _ALIASES, (bar_id,), alias_scope(bar_id))
        return {claim.name: claim.holder_id for claim in claims}

    async def choices(self, bar_id: str) -> BarChoices:
        """Returns the option groups of the bar's products and the contents of its ingredients."""
        choices = await self._all(PRODUCT_CHOICES, _CHOICES, (bar_id,))
        contents = await self._all(INGREDIENT_CONTENTS, _CONTENTS, (bar_id,))
        groups = {row.product_id: row.groups for row in choices}
        declared = {row.ingredient_id: row for row in contents}
        recipes = await self._all(BATCH_RECIPES, _BATCH_RECIPES, (bar_id,))
        if not recipes:
            return BarChoices(groups, declared, declared)
        ingredients = await self.ingredients_all(bar_id, with_removed=True)
        rows = Rows()
        rows.store((*recipes, *contents, *ingredients))
        return BarChoices(groups, contents_in(rows, bar_id, [x.id for x in ingredients]), declared)

    async def products(
        self, bar_id: str, *, statuses: tuple[ProductStatus, ...] = (ProductStatus.ACTIVE,)
    ) -> tuple[Product, ...]:
        """Returns the products with these statuses in menu order: sections by their lowest
        position, then products by position. Lines that ask for a kind list its bottles."""
        values = tuple(status.value for status in statuses)
        products = await self._all(PRODUCTS, _PRODUCTS, (bar_id,), values)
        if not any(has_kinds(product.recipe) or product.unmeasured for product in products):
            return products
        rows = await self._all(TABLES[BarKinds.KIND], _BAR_KINDS, (bar_id,))
        kinds = rows[0] if rows else BarKinds(bar_id)
        return tuple(with_bottles(product, kinds) for product in products)

    async def bars_without_pours(self, after_id: str | None, limit: int) -> Sequence[str]:
        """Returns the next ids of the bars whose `MenuPours` are incomplete."""
        return await self._column(_BARS_WITHOUT_POURS, after_id or UUID(int=0), limit)

    async def bars_with_unlinked_lines(self, after_id: str | None, limit: int) -> Sequence[str]:
        """Returns the next ids of the bars that have unfinished lines without `stock`."""
        return await self._column(_BARS_WITH_UNLINKED_LINES, after_id or UUID(int=0), limit)

    async def recipe_revisions(self, product_id: str) -> tuple[RecipeRevision, ...]:
        """Returns the product's last 200 recipes, newest first."""
        return await self._all(RECIPE_REVISIONS, _RECIPE_REVISIONS, (product_id,))

    async def movements(
        self, bar_id: str, ingredient_id: str | None, limit: int, cursor: str | None = None
    ) -> Page[StockMovement]:
        """Returns the stock ledger of a bar or of one of its ingredients, newest first."""
        if ingredient_id is None:
            return await self._timeline(STOCK_MOVEMENTS, "movements", bar_id, limit, cursor)
        if not is_id(bar_id):
            return Page((), None)
        return await self._timeline(
            STOCK_MOVEMENTS,
            "movements",
            ingredient_id,
            limit,
            cursor,
            _MOVEMENTS_OF_INGREDIENT,
            bar_id,
        )

    async def stock_at(self, bar_id: str, at_ms: int) -> tuple[PastStock, ...]:
        """Returns each ingredient's stock on hand at `at_ms`, by folded name.

        Works backwards from the current stock, so recent times are fast even with a long ledger.
        """
        if not is_id(bar_id):
            return ()
        rows = await self._fetch(_STOCK_AT, bar_id, at_ms)
        width = len(INGREDIENTS.entity.__struct_fields__)
        return tuple(
            PastStock(
                ingredient=INGREDIENTS.to_entity(row[:width]),  # pyright: ignore - of that table
                on_hand=row[width],
                last=None
                if row[width + 1] is None
                else STOCK_MOVEMENTS.to_entity(row[width + 1 :]),  # pyright: ignore - the same
            )
            for row in map(tuple, rows)
        )

    async def used_by_day(self, bar_id: str, begins_ms: Sequence[int]) -> dict[str, dict[int, int]]:
        """Returns the base units used in drinks, batches or waste, by ingredient id and day number.
        `begins_ms` holds the days' ascending start times, from day 0; the last day is open-ended.
        """
        used: dict[str, dict[int, int]] = {}
        if is_id(bar_id):
            rows = await self._fetch(_USED_BY_DAY, bar_id, begins_ms)
            for ingredient_id, day, quantity in rows:
                used.setdefault(ingredient_id, {})[day] = quantity
        return used

    async def first_consumed_at_ms(self, bar_id: str) -> int | None:
        """Returns when the bar made its first drink, or None if it has made none."""
        if not is_id(bar_id):
            return None
        return await self._value(_FIRST_CONSUMED, bar_id)

    async def counted_before_upgrade(self, order: Order, poured_at_ms: int) -> dict[str, str]:
        """Returns the names, by id, of the order's ingredients whose count since the pour is only
        in the ledger. A count below `SHORTFALL_LEVEL` did not set `counted_at_ms`."""
        values = (order.bar_id, order.id, poured_at_ms, order.updated_at_ms)
        rows = await self._fetch(_COUNTED_BEFORE_UPGRADE, *values)
        return {row[0]: row[1] for row in rows}

    async def stocktakes(
        self, bar_id: str, limit: int, cursor: str | None = None
    ) -> Page[Stocktake]:
        """Returns the bar's stocktakes, newest first."""
        return await self._timeline(STOCKTAKES, "stocktakes", bar_id, limit, cursor)

    async def deliveries(
        self, bar_id: str, limit: int, cursor: str | None = None
    ) -> Page[Delivery]:
        """Returns the bar's deliveries, newest first."""
        return await self._timeline(DELIVERIES, "deliveries", bar_id, limit, cursor)

    async def orders_of_customer(
        self,
        account_id: str,
        limit: int,
        cursor: str | None = None,
        wanted: OrderFilter = ALL_ORDERS,
    ) -> Page[Order]:
        """Returns the customer's orders at all bars, newest first."""
        where, more = order_condition(wanted, bars=_BARS_OF_CUSTOMER, first=5)
        query = _by_time(ORDERS, f"customer_id = $1 AND {where}")
        return await self._timeline(
            ORDERS, "orders_of_customer", account_id, limit, cursor, query, *more
        )

    async def bar_ids_of_customer(self, account_id: str) -> tuple[str, ...]:
        """Returns the last 200 bars at which the customer ordered, the most recent first."""
        return tuple(map(str, await self._column(_BARS_OF_CUSTOMER, account_id)))

    async def orders_of_bar(
        self,
        bar_id: str,
        statuses: Collection[str],
        limit: int,
        cursor: str | None = None,
        *,
        oldest_first: bool = False,
        from_ms: int = _FIRST_AT_MS,
        before_ms: int = _LAST_AT_MS,
        wanted: OrderFilter = ALL_ORDERS,
    ) -> Page[Order]:
        """Returns the bar's orders in `statuses` (all if empty), newest first by default. A cursor
        is valid only for the direction that produced it. The times limit when they were placed."""
        name = "orders_oldest_first" if oldest_first else "orders"
        if wanted.days is not None and is_id(bar_id):
            (times,) = await self._fetch(_TIMES_OF_DAYS, bar_id, *wanted.days)
            from_ms, before_ms = max(from_ms, times[0]), min(before_ms, times[1])
        condition, arguments = order_condition(wanted, bars="$1", first=8)
        where = f"placed_at_ms >= $6 AND placed_at_ms < $7 AND {condition}"
        query = _by_state_and_time(ORDERS, "status", oldest_first=oldest_first, where=where)
        more = (sorted(set(statuses)) or _ALL_STATUSES, from_ms, before_ms, *arguments)
        return await self._timeline(
            ORDERS, name, bar_id, limit, cursor, query, *more, oldest_first=oldest_first
        )

    async def bar_ids_overdue(self, at_ms: int) -> tuple[str, ...]:
        """Returns the sorted ids of the bars with an order that has waited for `order_wait_s`."""
        return await self._column(_BARS_OVERDUE, at_ms)

    async def latest_orders_by_status(self, bar_id: str, limit: int) -> tuple[Order, ...]:
        """Returns the bar's newest `limit` orders in each status."""
        return await self._all(ORDERS, _LATEST_ORDERS, (bar_id,), _ALL_STATUSES, limit)

    async def alerts(
        self, bar_id: str, states: Collection[str], limit: int, cursor: str | None = None
    ) -> Page[Alert]:
        """Returns the bar's low-stock alerts in `states` (all if empty), newest first."""
        wanted = sorted(set(states)) or _ALL_STATES
        return await self._timeline(ALERTS, "alerts", bar_id, limit, cursor, _ALERTS, wanted)

    async def guests_of_bar(
        self, bar_id: str, limit: int, cursor: str | None = None
    ) -> Page[Guest]:
        """Returns the bar's table guests, most recent arrival first."""
        return await self._timeline(GUESTS, "guests", bar_id, limit, cursor)

    async def audit_of_bar(
        self, bar_id: str, limit: int, cursor: str | None = None
    ) -> Page[AuditEvent]:
        """Returns the bar's audit log, newest first."""
        return await self._timeline(AUDIT_EVENTS, "audit", bar_id, limit, cursor)

    async def notifications(self, account_id: str) -> tuple[Notification, ...]:
        """Returns the account's inbox, newest first."""
        return (await self.inbox_sources(account_id)).newest()

    async def inbox_sources(self, account_id: str) -> InboxSources:
        """Returns the account's inbox in a form that can be updated."""
        return await inbox_sources(self._pool, account_id)

    async def webhooks(self) -> tuple[Webhooks, ...]:
        """Returns the webhooks of every bar that has any."""
        return await self._all(WEBHOOKS, _WEBHOOKS, ())

    async def webhook_count(self, owner_id: str) -> int:
        """Returns the total number of webhooks at the bars that the account owns."""
        return await self._value(_WEBHOOK_COUNT, owner_id)

    async def rows_of_kind(self, kind: str, after: str | None, limit: int) -> tuple[Entity, ...]:
        """Returns rows in key order, starting after the key `after`. The key must have one part."""
        table = TABLES[kind]
        key = f'{table.name}."{table.key[0]}"'
        where, values = ("true", ()) if after is None else (f"{key} > $2", (after,))
        query = (
            f"SELECT {table.select_list} FROM {table.name} WHERE {where} ORDER BY {key} LIMIT $1"
        )
        return await self._all(table, query, (), limit, *values)

    async def _all(
        self, table: Table, query: str, ids: Sequence[str], *more: Any
    ) -> tuple[Any, ...]:
        return await self._entities(table, query, *ids, *more) if all(map(is_id, ids)) else ()

    async def _timeline(
        self,
        table: Table,
        of_list: str,
        owner_id: str,
        limit: int,
        cursor: str | None,
        query: str = "",
        *more: Any,
        oldest_first: bool = False,
    ) -> Page[Any]:
        """Returns a page of a `_by_time` query, by default that for all rows of a bar."""
        after = (_FIRST_AT_MS, _FIRST_ID) if oldest_first else (_LAST_AT_MS, _LAST_ID)
        if cursor is not None:
            last = decode_cursor(cursor, TimeCursor, of_list)
            after = (last.at_ms, last.id)

        def mark(item: Any) -> str:
            return encode_cursor(TimeCursor(of_list, getattr(item, _TIME_COLUMNS[table]), item.id))

        query = query or _by_time(table)
        return await self._page(table, mark, limit, query, *after, ids=(owner_id,), more=more)

    async def _page(
        self,
        table: Table,
        mark: Callable[[Any], str],
        limit: int,
        query: str,
        *after: Any,
        ids: Sequence[str] = (),
        more: Sequence[Any] = (),
    ) -> Page[Any]:
        """Fetches one row more than `limit`, to find out whether there is a next page."""
        assert 1 <= limit <= PAGE_ITEMS_MAX, "the API bounds the limit"
        if not all(map(is_id, ids)):
            return Page((), None)
        rows = await self._fetch(query, *ids, *after, limit + 1, *more)
        items = tuple(map(table.to_entity, rows[:limit]))
        return Page(items, mark(items[-1]) if len(rows) > limit else None)


def _decode_name_cursor(cursor: str | None, of_list: str) -> tuple[str, str]:
    if cursor is None:
        return "", _FIRST_ID
    after = decode_cursor(cursor, NameCursor, of_list)
    return after.name_folded, after.id


def _by_name(of_list: str) -> Callable[[Bar | Ingredient], str]:
    return lambda item: encode_cursor(NameCursor(of_list, fold(item.name), item.id))
