"""Extends `BarScene` with tabs and payments."""

from typing import Any

from bar_scene import DAY, BarScene

from bitebyte.domain.billing.amounts import Tax
from bitebyte.domain.billing.payments import PayTab
from bitebyte.domain.billing.refunds import RefundPayment
from bitebyte.domain.billing.settings import TaxClass, Terms
from bitebyte.domain.billing.settings_commands import SetTabTerms
from bitebyte.domain.billing.tab import Tab
from bitebyte.domain.billing.tab_commands import SplitTab
from bitebyte.domain.billing.tab_storage import all_tabs
from bitebyte.domain.billing.till import Shift, Till
from bitebyte.domain.billing.till_requests import TillRequest
from bitebyte.domain.cluster.membership import SetClusterVersion
from bitebyte.domain.kernel.results import Accepted
from bitebyte.domain.kernel.roster import LEVEL_NEWEST
from bitebyte.domain.kernel.view import require
from bitebyte.domain.orders.order import Order


class TabScene(BarScene):
    """A bar with tabs turned on. Methods take a tab's number, starting at 1, and return the
    command's resulting row or its refusal code."""

    def __init__(self, *rates_ppm: int, level: int = LEVEL_NEWEST, **terms: Any) -> None:
        super().__init__()
        self.accept(SetClusterVersion, level=level)
        taxes = tuple(Tax(f"Tax {n}", rate) for n, rate in enumerate(rates_ppm))
        classes = (TaxClass("All", taxes), TaxClass("Food", (Tax("Low", 70_000),), ("Food",)))
        self.submit(SetTabTerms, terms=Terms(is_on=True, tax_classes=classes, **terms))

    def submit(self, command_type: Any, /, *, key: str = "", day: str = DAY, **fields: Any) -> Any:
        request = TillRequest(self.bar_id, day, key, repr(fields))
        result = self.do(self.command(command_type, request=request, **fields)).result
        return result.answer if isinstance(result, Accepted) else result.code

    def drink(self, price_minor: int, quantity: int = 1, section: str = "A", by: str = "") -> Order:
        product_id = self.product(price_minor=price_minor, section=section)
        return self.order((product_id, quantity), actor_id=by)

    @property
    def tabs(self) -> list[Tab]:
        return all_tabs(self.state.rows.values())

    @property
    def balances(self) -> list[int]:
        return [tab.balance_minor for tab in self.tabs]

    @property
    def shift(self) -> Shift:
        return require(self.state, Till, self.bar_id).shift

    def on(self, number: int, command_type: Any, /, **fields: Any) -> Any:
        return self.submit(command_type, tab_id=self.tabs[number - 1].id, **fields)

    def pay(self, number: int = 1, **fields: Any) -> Any:
        tab = self.tabs[number - 1]
        seen = {"amount_minor": tab.balance_minor, "payments_seen": len(tab.payments)}
        return self.on(number, PayTab, **{"method": "cash", **seen, **fields})

    def split(self, parts: int, number: int = 1) -> Any:
        return self.on(
            number, SplitTab, parts=parts, expected_version=self.tabs[number - 1].version
        )

    def refund(self, receipt_id: str, **fields: Any) -> Any:
        return self.submit(RefundPayment, receipt_id=receipt_id, reason="Sorry", **fields)
