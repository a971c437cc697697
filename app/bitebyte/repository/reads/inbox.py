"""Derives an account's notifications from order histories, alerts, the audit log and webhooks.
Notifications have no rows of their own (`docs/internals/notifications.md`)."""

from collections.abc import Iterable
from itertools import chain
from typing import Any, Final

import asyncpg
import msgspec

from bitebyte.domain.kernel.ids import derive_id, is_id
from bitebyte.domain.kernel.limits import NOTIFICATIONS_MAX
from bitebyte.domain.orders.amendments import EDITED
from bitebyte.domain.orders.order import Order
from bitebyte.read_models.order_notifications import (
    DrinkChange,
    drink_changes,
    is_obsolete,
    notified_steps,
)
from bitebyte.repository.availability import reaching_the_database
from bitebyte.repository.tables import ORDERS

ORDERS_LOOKED_AT_MAX: Final = 50
"""How many recent orders are scanned per customer, and per bar and status."""


class Notification(msgspec.Struct, frozen=True, gc=False):
    id: str
    """Stable across requests and nodes."""
    kind: str
    """`order.accepted`, `order.ready`, ..., `stock.low`, `staff.joined`, `webhook.off`."""
    at_ms: int
    bar_id: str
    bar_slug: str
    bar_name: str
    subject_id: str
    """The id of the order, ingredient, account or webhook."""
    subject_name: str
    """The order number, or the subject's name."""
    reason: str
    """The bar's note on the status change, or the reason for a stock alert."""
    changes: tuple[DrinkChange, ...] = ()
    is_obsolete: bool = False
    """Whether it counts as read without a marker, because its order has been served."""


class InboxSources(msgspec.Struct, frozen=True):
    """An account's notifications, grouped so that one order's can be replaced."""

    of_orders: dict[tuple[int, str], tuple[Notification, ...]]
    """Those of the account's latest orders, by each order's time of placement and id."""
    of_workplaces: tuple[Notification, ...]

    def newest(self) -> tuple[Notification, ...]:
        """Returns up to NOTIFICATIONS_MAX notifications, newest first."""
        told = chain(self.of_workplaces, *self.of_orders.values())
        newest = sorted(told, key=lambda one: (one.at_ms, one.id), reverse=True)
        return tuple(newest[:NOTIFICATIONS_MAX])

    def with_orders(self, orders: Iterable[tuple[Order, str, str]]) -> InboxSources:
        """Adds or replaces orders of the account, each given with its bar's slug and name."""
        of_orders = self.of_orders | {
            (order.placed_at_ms, order.id): _of_order(order, slug, name)
            for order, slug, name in orders
        }
        latest = sorted(of_orders)[-ORDERS_LOOKED_AT_MAX:]
        return InboxSources({one: of_orders[one] for one in latest}, self.of_workplaces)


def _of_order(order: Order, bar_slug: str, bar_name: str) -> tuple[Notification, ...]:
    about = (order.bar_id, bar_slug, bar_name, order.id, str(order.number))
    return tuple(
        Notification(
            derive_id(order.id, nth),
            EDITED if step.edit else f"order.{step.status}",
            step.at_ms,
            *about,
            "" if step.edit else step.reason_text,  # Only staff may see an edit's reason.
            drink_changes(step),
            is_obsolete(order, step),
        )
        for nth, step in notified_steps(order)
    )


_OWN_ORDERS: Final = f"""
SELECT bars.slug, bars.name, {ORDERS.select_list}
FROM (
    SELECT * FROM orders WHERE customer_id = $1
    ORDER BY placed_at_ms DESC, id DESC LIMIT {ORDERS_LOOKED_AT_MAX}
) AS orders
JOIN bars ON bars.id = orders.bar_id
"""

_LOST_ORDERS: Final = f"""
SELECT 'order.' || orders.status, orders.id, json_array_length(orders.history),
       orders.updated_at_ms, orders.bar_id, orders.id, orders.number::text,
       orders.history -> -1 ->> 3
FROM workplaces CROSS JOIN unnest(ARRAY['cancelled', 'expired']) AS wanted (status)
CROSS JOIN LATERAL (
    SELECT * FROM orders WHERE bar_id = workplaces.bar_id AND status = wanted.status
    ORDER BY placed_at_ms DESC, id DESC LIMIT {ORDERS_LOOKED_AT_MAX}
) AS orders
WHERE orders.history -> -1 ->> 2 IN ('', orders.customer_id::text) AND orders.customer_id <> $1
"""
"""Orders that the customer cancelled or that expired, as opposed to those that staff cancelled."""

_LOW_STOCK: Final = f"""
SELECT 'stock.low', alerts.id, 0, alerts.opened_at_ms, alerts.bar_id,
       alerts.ingredient_id, alerts.ingredient_name, alerts.reason
FROM workplaces CROSS JOIN unnest(ARRAY['open', 'acknowledged', 'resolved']) AS wanted (state)
CROSS JOIN LATERAL (
    SELECT * FROM alerts WHERE bar_id = workplaces.bar_id AND state = wanted.state
    ORDER BY opened_at_ms DESC, id DESC LIMIT {NOTIFICATIONS_MAX}
) AS alerts
WHERE wanted.state <> 'resolved' OR (SELECT kind FROM bars WHERE id = workplaces.bar_id) <> 'home'
"""
"""A host restocks the shelf in person, and needs no record of it."""

_JOINED: Final = f"""
SELECT 'staff.joined', joined.id, 0, joined.at_ms, joined.bar_id, accounts.id,
       accounts.display_name, ''
FROM workplaces
CROSS JOIN LATERAL (
    SELECT * FROM audit_events WHERE bar_id = workplaces.bar_id AND action = 'join_staff'
    ORDER BY at_ms DESC, id DESC LIMIT {NOTIFICATIONS_MAX}
) AS joined
JOIN accounts ON accounts.id = joined.target_id::uuid
WHERE accounts.id <> $1 AND NOT accounts.is_deleted
"""

_GIVEN_UP: Final = """
SELECT 'webhook.off', (webhook ->> 0)::uuid, (webhook ->> 2)::bigint, (webhook ->> 2)::bigint,
       webhooks.bar_id, (webhook ->> 0)::uuid, substring(webhook ->> 1 FROM '//([^/?]+)'), ''
FROM workplaces JOIN webhooks USING (bar_id)
CROSS JOIN LATERAL json_array_elements(webhooks.webhooks) AS webhook
WHERE workplaces.role = 'owner' AND (webhook ->> 3)::boolean
"""
"""Disabled webhooks. Only the URL's host is shown, because the rest may be a secret."""

_OF_WORKPLACES: Final = f"""
WITH workplaces AS (
    SELECT bar_id, role FROM bar_members WHERE account_id = $1 AND role <> ''
    AND NOT EXISTS (SELECT FROM bar_standings WHERE bar_id = bar_members.bar_id AND is_suspended)
),
told (kind, source_id, nth, at_ms, bar_id, subject_id, subject_name, reason) AS (
    {" UNION ALL ".join((_LOST_ORDERS, _LOW_STOCK, _JOINED, _GIVEN_UP))}
)
SELECT told.kind, told.source_id::text, told.nth, told.at_ms, told.bar_id::text, bars.slug,
       bars.name, told.subject_id::text, told.subject_name, told.reason
FROM told JOIN bars ON bars.id = told.bar_id
ORDER BY told.at_ms DESC, told.source_id DESC, told.nth DESC LIMIT {NOTIFICATIONS_MAX}
"""


async def inbox_sources(pool: asyncpg.Pool, account_id: str) -> InboxSources:
    """Raises DatabaseUnavailable."""
    if not is_id(account_id):
        return InboxSources({}, ())
    with reaching_the_database():
        async with pool.acquire() as connection:
            orders = await connection.fetch(_OWN_ORDERS, account_id)
            of_workplaces = await connection.fetch(_OF_WORKPLACES, account_id)
    sources = InboxSources({}, tuple(map(_notification, of_workplaces)))
    return sources.with_orders(map(_own_order, orders))


def _own_order(row: Any) -> tuple[Order, str, str]:
    bar_slug, bar_name, *columns = row
    order = ORDERS.to_entity(columns)
    assert isinstance(order, Order)
    return order, bar_slug, bar_name


def _notification(row: Any) -> Notification:
    kind, source_id, nth, *others = row
    # Alerts and audit events have ids, but an order's status change needs a derived one.
    return Notification(derive_id(source_id, nth) if nth else source_id, kind, *others)
