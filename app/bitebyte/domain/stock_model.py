"""Chooses the stock rules for the cluster's command level, and converts older rows for them.
Nothing else in a handler does."""

from collections.abc import Collection
from functools import partial
from typing import Any

from bitebyte.domain.inventory.ingredient import STOCK_MODEL_LEVEL, Ingredient
from bitebyte.domain.inventory.kinds import KINDS_LEVEL
from bitebyte.domain.inventory.stock_rules import StockRules
from bitebyte.domain.kernel.changeset import Changeset
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.roster import cluster_level, has_level
from bitebyte.domain.kernel.view import View, require
from bitebyte.domain.legacy.ledger_ties import ledger_ties
from bitebyte.domain.legacy.order_stock import LegacyOrderStock
from bitebyte.domain.legacy.stock import (
    LegacyStockRules,
    unnumbered_count_at_ms,
    with_superseded_flags,
    with_upgraded_stock,
    without_missing_stock,
)
from bitebyte.domain.legacy.unsettled_stock import UnsettledStock
from bitebyte.domain.legacy.upgraded_stock import (
    cancel_unnumbered,
    correct_older_stocktakes,
    record_empty_mark,
    with_pours,
)
from bitebyte.domain.menu.substitutes import FreeStock
from bitebyte.domain.orders.order import Order
from bitebyte.domain.orders.pours import OrderStock

__all__ = [
    "cancel_unnumbered",
    "correct_older_stocktakes",
    "ledger_ties",
    "order_rules",
    "order_stock",
    "record_empty_mark",
    "stock_on_sale",
    "stock_rules",
    "unnumbered_count_at_ms",
    "with_superseded_flags",
    "with_upgraded_stock",
]


def stock_rules(changes: Changeset, at_ms: int) -> StockRules:
    if has_level(changes, STOCK_MODEL_LEVEL):
        return StockRules(changes, at_ms, without_missing_stock, unnumbered_count_at_ms)
    return LegacyStockRules(changes, at_ms, count_zero_at_ms=unnumbered_count_at_ms)


def order_rules(view: View) -> type[OrderStock]:
    """Returns the class, for the rules that apply before there is an order."""
    return OrderStock if has_level(view, STOCK_MODEL_LEVEL) else LegacyOrderStock


def order_stock(
    changes: Changeset,
    command: Command[Any],
    order: Order,
    reason: str = "",
    counted_ids: Collection[str] = (),
) -> OrderStock:
    """Begins the stock changes for a command. `order` is as it was before the command.
    `with_pours` explains `counted_ids`."""
    if has_level(changes, STOCK_MODEL_LEVEL):
        order = with_pours(changes, order, counted_ids)
    return order_rules(changes)(stock_rules(changes, command.at_ms), command, order, reason)


def stock_on_sale(view: View) -> FreeStock:
    """Returns the stock from which a new drink's bottles are chosen."""
    stock = UnsettledStock if cluster_level(view) == KINDS_LEVEL else FreeStock
    return stock(partial(require, view, Ingredient), {})
