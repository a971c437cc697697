"""Random operations on the tabs of a `TabScene`."""

from random import Random

from tab_scene import TabScene

from bitebyte.domain.billing.manual_charges import ChargeTab, CorrectTab
from bitebyte.domain.billing.payment_links import AddPaymentLink, EndPaymentLink, PaymentLink
from bitebyte.domain.billing.tab_commands import MoveTabLines


def random_tab_operation(scene: TabScene, random: Random) -> None:
    """Applies a random operation, which is often refused."""
    tab, pick = random.choice([tab for tab in scene.tabs if tab.lines]), random.choice
    some = random.randint(1, max(1, abs(tab.balance_minor)))
    lines = pick([(), (pick(list(tab.charges())),)])
    match random.randrange(12):
        case 0 | 1:
            price = pick([1, 2, random.randint(3, 2000)])
            scene.drink(price, pick([1, 3]), pick(["A", "Food"]), pick(["", scene.other_guest_id]))
        case 2 if order_id := pick(tab.lines).order_id:
            for to in pick([["cancelled"], ["accepted", "preparing", "ready", "abandoned"]]):
                scene.do(scene.transition_command(order_id, to))
        case 3:
            scene.split(pick([0, 2, 3]), tab.number)
        case 4:
            scene.on(
                tab.number, MoveTabLines, lines=lines, to_tab_id=pick(["", pick(scene.tabs).id])
            )
        case 5:
            kind = pick(["void", "treat", "write_off", "discount"])
            fields = {"kind": kind, "amount_minor": some * (kind == "discount"), "lines": lines}
            scene.on(tab.number, CorrectTab, reason="R", **fields)
        case 6:
            scene.on(tab.number, ChargeTab, kind="deposit_return", name="Glass")
        case 7 | 8 if tab.payments:
            payment = pick(tab.payments)
            part = pick([None, random.randint(0, abs(payment.amount_minor))])
            scene.refund(
                payment.receipt_id,
                lines=lines,
                amount_minor=part,
                is_owed_again=pick([True, False]),
            )
        case 9:
            link = scene.on(tab.number, AddPaymentLink, amount_minor=some)
            if isinstance(link, PaymentLink):
                random_tab_operation(scene, random)
                assert scene.submit(EndPaymentLink, link_id=link.id, is_paid=True).receipt_id
        case _:
            amount = pick([some, tab.balance_minor])
            scene.pay(tab.number, amount_minor=amount, lines=lines, tip_minor=pick([0, 33]))
