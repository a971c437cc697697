"""A custom amount pays for no particular drink, and the tax still adds up."""

import random
from collections import Counter
from dataclasses import dataclass

import pytest
from tab_scene import TabScene

from bitebyte.domain.billing.amounts import sum_by_tax
from bitebyte.domain.billing.manual_charges import CorrectTab
from bitebyte.domain.billing.tab_commands import MoveTabLines, OpenTab
from bitebyte.domain.billing.till import Receipt
from bitebyte.domain.sales.ledger import SalesEntry
from bitebyte.domain.sales.sale_reversal import UndoSale
from bitebyte.read_models.order_payment import OrderPayment, order_payment


class PartPaid(TabScene):
    """Three guests' drinks of 13.00, 11.00 and 10.50 on one tab, part-paid before an upgrade."""

    def __init__(self, paid_minor: int = 1000) -> None:
        super().__init__(190_000, level=16)
        self.orders = [
            self.drink(price, section=section, by=self.register(f"{price}@example.org"))
            for price, section in ((1300, "A"), (1100, "A"), (1050, "Food"))
        ]
        for number in (2, 3):
            self.on(number, MoveTabLines, to_tab_id=self.tabs[0].id)
        self.custom = self.pay(amount_minor=paid_minor)
        self.upgrade()
        self.at_ms += 60_000

    @property
    def payments_minor(self) -> list[int]:
        return [payment.amount_minor for payment in self.tabs[0].payments]


def test_drink_costs_its_price_after_a_custom_amount() -> None:
    bar = PartPaid()
    assert order_payment(bar.orders[0], bar.tabs[:1]) == OrderPayment("due", 1300)
    assert bar.pay(amount_minor=1301, lines=(1,)) == "amount_exceeds_balance"
    (line,) = bar.pay(amount_minor=1300, lines=(1,)).lines
    assert (line.amount.total_minor, line.amount.taxes_minor, line.is_share) == (
        1300,
        (208,),
        False,
    )
    assert (bar.balances[0], bar.payments_minor) == (1150, [1000, 1300])


def test_price_is_capped_at_the_amount_due() -> None:
    bar = PartPaid(3000)
    assert bar.pay(amount_minor=451, lines=(1,)) == "amount_exceeds_balance"
    bar.pay(amount_minor=450, lines=(1,))
    assert bar.tabs[0].status == "settled"


@pytest.mark.parametrize(
    ("paid_minor", "due_minor"), [(1000, [300, 1100, 1050]), (2000, [400, 1050]), (3000, [450])]
)
def test_split_by_person_and_merge_divide_one_drink_at_most(
    paid_minor: int, due_minor: list[int]
) -> None:
    split, merged = PartPaid(paid_minor), PartPaid(paid_minor)
    split.split(0)
    assert [tab.balance_minor for tab in split.tabs if tab.is_open] == due_minor
    target = merged.on(1, MoveTabLines, to_tab_id=merged.submit(OpenTab).id)
    assert [line.amount.total_minor for line in target.lines] == due_minor


def test_merge_covers_a_charge_of_one_cent_in_its_turn() -> None:
    bar = TabScene(190_000)
    for price_minor in (1, 1000):
        bar.drink(price_minor)
    bar.pay(amount_minor=500)
    target = bar.on(1, MoveTabLines, to_tab_id=bar.submit(OpenTab).id)
    assert [line.amount.total_minor for line in target.lines] == [501]


def test_guest_sees_a_comp_and_no_payment_of_zero() -> None:
    bar = PartPaid()
    bar.on(1, CorrectTab, kind="treat", reason="Birthday", lines=(1,))
    amounts = [(line.kind, line.amount.total_minor) for line in bar.pay().lines]
    assert [(kind, minor) for kind, minor in amounts if minor < 0] == [("treat", -1300)]
    assert bar.payments_minor == [1000, 1150]


def test_discount_leaves_the_other_drinks_unpaid() -> None:
    bar = PartPaid(3000)
    tab = bar.on(1, CorrectTab, kind="discount", reason="Late", lines=(1,), amount_minor=100)
    assert (tab.balance_minor, list(tab.unpaid())) == (350, [1, 2, 3])


@pytest.mark.parametrize(("paid_minor", "payments_minor"), [(1000, [1000]), (3000, [3000, -850])])
def test_undoing_a_sale_refunds_only_what_the_tab_cannot_use(
    paid_minor: int, payments_minor: list[int]
) -> None:
    bar = PartPaid(paid_minor)
    bar.submit(UndoSale, order_id=bar.orders[0].id, reason="Wrong tab")
    assert (bar.payments_minor, bar.balances[0]) == (payments_minor, 2150 - sum(payments_minor))


@pytest.mark.parametrize(
    ("custom_minor", "card_minor", "lines", "refunds"),
    [
        (500, 1300, (1,), [("card", -1300)]),
        (1500, 1300, (1,), [("card", -1300)]),
        (500, 2400, (1, 2), [("card", -1300)]),
        (3000, 450, (1,), [("card", -450), ("cash", -850)]),
    ],
)
def test_undoing_a_sale_refunds_its_own_payment_before_a_custom_amount(
    custom_minor, card_minor, lines, refunds
):
    bar = PartPaid(custom_minor)
    bar.pay(amount_minor=card_minor, lines=lines, method="card")
    bar.submit(UndoSale, order_id=bar.orders[0].id, reason="Wrong drink")
    assert [(refund.method, refund.amount_minor) for refund in bar.tabs[0].payments[2:]] == refunds


@dataclass
class Drink:
    order_id: str
    price_minor: int
    rate_ppm: int


class Ledger:
    """One tab as a bartender would keep it on paper, with no shares of drinks."""

    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)
        self.bar = TabScene(190_000, level=16)
        self.drinks = list[Drink]()
        self.unpaid = dict[int, Drink]()
        self.custom = dict[str, int]()
        self.taken_off = Counter[str]()

    @property
    def due_minor(self) -> int:
        return sum(drink.price_minor for drink in self.unpaid.values()) - sum(self.custom.values())

    @property
    def adjusted_minor(self) -> int:
        """The money that all tax adjustments so far have moved."""
        receipts = (row for row in self.bar.state.rows.values() if isinstance(row, Receipt))
        lines = (line for receipt in receipts if receipt.is_adjustment for line in receipt.lines)
        return sum(max(line.amount.total_minor, 0) for line in lines)

    def order(self) -> None:
        section, rate_ppm = self.random.choice([("A", 190_000), ("Food", 70_000)])
        price = self.random.randint(300, 1500)
        self.drinks.append(Drink(self.bar.drink(price, section=section).id, price, rate_ppm))
        self.unpaid[len(self.bar.tabs[0].lines)] = self.drinks[-1]

    def pay_custom_amount(self) -> None:
        amount_minor = self.random.randint(1, self.due_minor // 2)
        self.custom[self.bar.pay(amount_minor=amount_minor).id] = amount_minor

    def step(self) -> None:
        bar, (number, drink) = self.bar, self.random.choice(list(self.unpaid.items()))
        actions = ("custom", "refund", "pay", "move", "cancel", "discount", "treat", "void")
        action = self.random.choice((*actions, "write_off"))
        if drink.price_minor + 100 > self.due_minor:
            self.order()
        elif action == "custom" or not self.custom:
            self.pay_custom_amount()
        elif action == "refund":
            bar.refund(self.custom.popitem()[0], is_owed_again=True)
        elif action == "discount":
            bar.on(1, CorrectTab, kind=action, reason="Late", lines=(number,), amount_minor=25)
            drink.price_minor -= 25
            self.taken_off[action] += 25
        else:
            self._remove(action, number)

    def pay_below_price(self, number: int, beyond_due_minor: int) -> None:
        """Only what is paid beyond a drink's due displaces its share of the custom amounts."""
        tab, adjusted_minor = self.bar.tabs[0], self.adjusted_minor
        amount_minor = tab.dues()[number].total_minor + beyond_due_minor
        assert self.bar.pay(amount_minor=amount_minor, lines=(number,)).amount_minor == amount_minor
        assert self.adjusted_minor - adjusted_minor == max(beyond_due_minor, 0)
        assert (number in self.bar.tabs[0].dues()) == (beyond_due_minor < 0)

    def _remove(self, action: str, number: int) -> None:
        bar, drink = self.bar, self.unpaid.pop(number)
        adjusted_minor = self.adjusted_minor + bar.tabs[0].line(number).paid.total_minor
        if action == "pay":
            bar.pay(amount_minor=drink.price_minor, lines=(number,))
        elif action == "move":
            moved = bar.on(1, MoveTabLines, lines=(number,))
            assert bar.pay(moved.number).total_minor == drink.price_minor
        elif action == "cancel":
            bar.move(drink.order_id, "cancelled")
            drink.price_minor = 0
        else:
            bar.on(1, CorrectTab, kind=action, reason="Sorry", lines=(number,))
            self.taken_off["comp" if action == "treat" else action] += drink.price_minor
            drink.price_minor = 0
        assert self.adjusted_minor == adjusted_minor, "exactly the drink's share must move"


@pytest.mark.parametrize("seed", range(12))
def test_tab_till_and_reports_agree_with_a_paper_ledger(seed: int) -> None:
    ledger = Ledger(seed)
    bar, issued = ledger.bar, list[Receipt]()
    for _ in range(5):
        ledger.order()
    ledger.pay_custom_amount()
    bar.upgrade()
    for _ in range(14):
        issued += (row for row in bar.state.rows.values() if isinstance(row, Receipt))
        ledger.step()
        tab = bar.tabs[0]
        prices = {number: tab.charges()[number].total_minor for number in tab.dues()}
        assert prices == {number: drink.price_minor for number, drink in ledger.unpaid.items()}
        assert tab.balance_minor == ledger.due_minor
        assert all(payment.amount_minor for payment in tab.payments)
    ledger.order()
    ledger.pay_custom_amount()
    number = max(ledger.unpaid)
    share_minor = bar.tabs[0].line(number).paid.total_minor
    ledger.pay_below_price(number, (-1, 0, 1, share_minor // 2)[seed % 4])
    bar.pay()
    assert all(bar.state.rows[receipt.key] == receipt for receipt in issued)

    sold, posted = Counter[int](), Counter[str]()
    for drink in ledger.drinks:
        sold[drink.rate_ppm] += drink.price_minor
    taxes = sum_by_tax((sales.taxes, sales.amount) for sales in bar.shift.sales)
    assert {total.tax.rate_ppm: total.net_minor + total.tax_minor for total in taxes} == +sold
    for total in taxes:
        rate_ppm = total.tax.rate_ppm
        # A drink that is taken off takes its rounded tax along.
        assert abs(total.tax_minor - sold[rate_ppm] * rate_ppm / (1_000_000 + rate_ppm)) < 3
    assert taxes == sum_by_tax((line.taxes, line.amount) for tab in bar.tabs for line in tab.lines)
    for entry in bar.state.rows.values():
        if isinstance(entry, SalesEntry):
            posted[entry.kind] -= entry.total_minor
    assert posted == Counter(sale=-sold.total(), **ledger.taken_off)
