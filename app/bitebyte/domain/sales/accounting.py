"""Derives ledger and cost-history rows from a command's changes, so no handler can forget them."""

from collections.abc import Callable, Iterable, Mapping
from typing import Any, Final

from msgspec.structs import replace

from bitebyte.domain.inventory.cost_history import former_costs, reads_costs
from bitebyte.domain.inventory.ledger_versions import ledger_versions, reads_ledger_versions
from bitebyte.domain.inventory.reversal import REVERSAL_LEVEL
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.entity import Entity
from bitebyte.domain.kernel.handlers import Area, HandlerSpec, ReadSet
from bitebyte.domain.kernel.results import Applied
from bitebyte.domain.kernel.roster import has_level
from bitebyte.domain.kernel.view import View
from bitebyte.domain.sales.ledger import ACCOUNTING_LEVEL
from bitebyte.domain.sales.ledger_posting import reads_orders, sales_entries

Derive = Callable[[View, Any, Applied[Any]], Iterable[Entity]]


def _stock_records(view: View, command: Command[Any], applied: Applied[Any]) -> list[Entity]:
    rows = list[Entity](former_costs(view, command, applied))
    if has_level(view, REVERSAL_LEVEL):
        rows += ledger_versions(view, command, (*applied.changes, *rows))
    return rows


def _reads_stock_records(hops: ReadSet) -> ReadSet:
    return reads_ledger_versions(reads_costs(hops))


_RECORDS: Final[Mapping[Area, tuple[Derive, Callable[[ReadSet], ReadSet]]]] = {
    "tab": (sales_entries, reads_orders),
    "stock": (_stock_records, _reads_stock_records),
    "menu": (_stock_records, _reads_stock_records),
}


def with_accounting(handling: HandlerSpec) -> HandlerSpec:
    """Wraps a tab, stock or menu handler to add accounting rows. Other handlers are returned
    unchanged, so placing an order has no overhead."""
    if handling.area not in _RECORDS:
        return handling
    derive, reads = _RECORDS[handling.area]

    def apply(view: View, command: Any) -> Applied[Any]:
        applied = handling.apply(view, command)
        if not applied.changes or not has_level(view, ACCOUNTING_LEVEL):
            return applied
        rows = (*applied.changes, *derive(view, command, applied))
        return Applied(applied.result, rows, applied.events)

    def hops(view: View, command: Any) -> ReadSet:
        return reads(handling.reads(view, command))

    return replace(handling, apply=apply, reads=hops)
