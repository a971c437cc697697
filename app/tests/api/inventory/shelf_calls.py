"""The API calls that change stock, each paired with its event in `shelf_model`."""

from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from random import Random
from typing import Any, Final, NamedTuple

import shelf_model as model
from shelf_model import FORWARD, UNMADE, Shelf, Shown, Ticket


class Call(NamedTuple):
    """A request body and its model event. Text in braces is a placeholder for an id."""

    event: partial[model.After]
    body: Any = None
    subject: str = "goods"
    """The ingredient, order or earlier call that the request path refers to."""
    is_named: bool = False
    """True if the event receives the request's name, so that later calls can refer to its
    result."""


@dataclass
class Turn:
    """The state from which a call is chosen."""

    random: Random
    shelf: Shelf
    ids: dict[str, str]

    def ticket(self, *statuses: str, having: str = "") -> Ticket:
        """Picks an order. Raises IndexError if none fits."""
        return self.random.choice(
            [
                one
                for one in self.shelf.tickets
                if one.status in statuses and one.name + having in self.ids
            ]
        )

    def entry_by(self, route: str) -> str:
        """Picks one of the last two entries that this route made. Raises IndexError without any."""
        written = {entry.name for entry in self.shelf.history}
        names = [name for name in self.ids if name in written and name.startswith(route)]
        return self.random.choice(names[-2:])

    def drinks(self) -> int:
        """Picks the size of an order. Raises IndexError for most that would only be refused."""
        drinks = self.random.randint(1, 3)
        if not self.shelf.can_sell(drinks) and self.random.random() < 0.7:
            raise IndexError("it is sold out")
        return drinks

    def shown(self) -> Shown:
        """Picks the preconditions that a screen sends."""
        pick = self.random.choice
        return Shown(pick([None, self.shelf.count_number]), pick([None, None, self.shelf.held]))

    def pours(self, least: int, most: int) -> int:
        return self.random.randint(least, most) * self.shelf.goods.pour

    def typed(self, amount: int) -> dict[str, str]:
        return {"ingredient_id": "{goods}", "amount": str(amount), "unit": self.shelf.goods.unit}


class Move(NamedTuple):
    route: str
    choose: Callable[[Turn], Call]
    weight: float


MOVES: Final = list[Move]()


STRICT: Final = {"allow_shortfall": False}


def move(route: str, weight: int = 1) -> Callable[[Callable[[Turn], Call]], Move]:
    def add(choose: Callable[[Turn], Call]) -> Move:
        MOVES.append(Move(route, choose, weight))
        return MOVES[-1]

    return add


@move("correct_stock_level", 3)
def new_bottle(turn: Turn) -> Call:
    return tap("new_bottle", turn.shown())


@move("correct_stock_level", 3)
def some_left(turn: Turn) -> Call:
    return tap("some_left", turn.shown())


TAPS: Final[dict[str, Callable[..., model.After]]] = {
    "new_bottle": model.open_new,
    "some_left": model.see_some_left,
    "empty": partial(model.count_unless_changed, amount=0),
}


def tap(correction: str, shown: Shown, *, is_named: bool = False) -> Call:
    body = {"correction": correction, **_preconditions(shown)}
    return Call(partial(TAPS[correction], shown=shown), body, is_named=is_named)


def _preconditions(shown: Shown) -> dict[str, int | None]:
    on_hand_base = None if shown.held is None else int(shown.held * 1000)
    return {"if_count_number": shown.count_number, "if_on_hand_base": on_hand_base}


@move("correct_stock_level", 3)
def empty(turn: Turn) -> Call:
    return tap("empty", turn.shown(), is_named=True)


@move("correct_stock_level", 2)
def set_level(turn: Turn) -> Call:
    goods = turn.shelf.goods
    packs = turn.random.randint(1, 4) * (1 if goods.bought > 1 else 0.25)
    return Call(partial(model.see_level, amount=int(packs * goods.pack)), {"packs": str(packs)})


@move("correct_stock_level", 2)
def soda(turn: Turn) -> Call:
    is_there = not turn.shelf.has_soda or turn.random.random() < 0.7
    body = {"correction": "some_left" if is_there else "empty"}
    return Call(partial(model.see_soda, is_there=is_there), body, "soda")


@move("update_ingredient")
def edit_soda(turn: Turn) -> Call:
    is_there = not turn.shelf.has_soda or turn.random.random() < 0.7
    return Call(partial(model.see_soda, is_there=is_there), {"is_out": not is_there}, "soda")


@move("record_stock_movement", 2)
def receipt_or_waste(turn: Turn) -> Call:
    kind, event = turn.random.choice([("receive", model.deliver), ("waste", model.spill)])
    amount = turn.pours(1, 4)
    return Call(partial(event, amount=amount), {"kind": kind, **turn.typed(amount)}, is_named=True)


@move("record_stock_movement")
def count(turn: Turn) -> Call:
    amount = turn.pours(0, 6)
    body = {"kind": "count", **STRICT, **turn.typed(amount)}
    return Call(partial(model.count, amount=amount), body)


@move("record_stock_movement")
def count_on_the_site(turn: Turn) -> Call:
    amount = turn.pours(0, 6)
    body = {"kind": "count", **turn.typed(amount)}
    return Call(partial(model.see_level, amount=amount), body, is_named=True)


@move("record_stock_movement")
def adjustment(turn: Turn) -> Call:
    change = turn.pours(1, 4) * turn.random.choice([-1, 1])
    return Call(partial(model.adjust, change=change), {"kind": "adjust", **turn.typed(change)})


@move("record_stock_movement", 2)
def cherries(turn: Turn) -> Call:
    amount = turn.random.randint(0, 6)
    body = {"kind": "count", "ingredient_id": "{cherry}", "amount": str(amount), "unit": "piece"}
    return Call(partial(model.count_cherries, amount=amount), body)


@move("receive_delivery", 2)
def delivery(turn: Turn) -> Call:
    amount = turn.shelf.goods.pack * turn.shelf.goods.bought
    body = {"lines": [turn.typed(amount)]}
    return Call(partial(model.deliver, amount=amount), body, is_named=True)


@move("reverse_delivery", 2)
def wrong_delivery(turn: Turn) -> Call:
    name = turn.entry_by("receive_delivery")
    return Call(partial(model.reverse, name=name), None, name)


@move("reverse_stock_movement", 2)
def wrong_entry(turn: Turn) -> Call:
    name = turn.entry_by("record_stock_movement")
    return Call(partial(model.reverse, name=name), None, name)


@move("reverse_stock_movement", 2)
def not_empty(turn: Turn) -> Call:
    name = turn.entry_by("correct_stock_level")
    return Call(partial(model.reverse, name=name), None, name)


@move("count_stock", 2)
def stocktake_by_eye(turn: Turn) -> Call:
    goods = turn.shelf.goods
    if goods.bought > 1:
        raise IndexError("fruit is counted whole")
    tenths = max(0, int(turn.shelf.held * 10 / goods.pack) + turn.random.randint(-1, 2))
    seen = {"ingredient_id": "{goods}", "full": tenths // 10, "tenths": tenths % 10}
    return Call(partial(model.count_tenths, tenths=tenths), {"counts": [seen], **STRICT})


@move("count_stock")
def stocktake(turn: Turn) -> Call:
    amount = turn.pours(0, 6)
    return Call(partial(model.count, amount=amount), {"counts": [turn.typed(amount)], **STRICT})


@move("count_stock")
def stocktake_on_the_site(turn: Turn) -> Call:
    amount, shown = turn.pours(0, 6), Shown(held=turn.shelf.held)
    line = {**turn.typed(amount), **_preconditions(shown)}
    event = partial(model.count_unless_changed, amount=amount, shown=shown)
    return Call(event, {"counts": [line]})


@move("count_stock")
def stocktake_that_rejects(turn: Turn) -> Call:
    amount, name = turn.pours(0, 6), turn.ticket(*UNMADE).name
    body = {"counts": [turn.typed(amount)], "reject_order_ids": [f"{{{name}}}"], **STRICT}
    return Call(partial(model.count_and_reject, amount=amount, name=name), body)


@move("make_batch")
def batch(_: Turn) -> Call:
    return Call(partial(model.make_batch), {"batches": "1"}, "cordial")


@move("merge_ingredient")
def merge(_: Turn) -> Call:
    return Call(partial(model.merge_spare), {"into_id": "{goods}"}, "spare")


@move("add_to_shelf")
def count_by_kind(turn: Turn) -> Call:
    bottles = turn.random.randint(1, 2)
    body = {"items": [{"kind": "Red vermouth", "amount": str(bottles)}], "mode": "counted"}
    return Call(partial(model.count_vermouth, amount=750 * bottles), body)


@move("add_to_shelf", 2)
def shopping(turn: Turn) -> Call:
    mode, event = turn.random.choice([("bought", model.deliver), ("counted", model.see_level)])
    packs, goods = turn.random.randint(1, 2), turn.shelf.goods
    body = {"items": [{"ingredient_id": "{goods}", "amount": str(packs)}], "mode": mode}
    return Call(partial(event, amount=packs * goods.pack), body, is_named=True)


@move("undo_shelf_addition", 2)
def wrong_shopping(turn: Turn) -> Call:
    names = [entry.name for entry in turn.shelf.history if entry.name.startswith("add_to_shelf")]
    name = turn.random.choice(names[-2:])
    return Call(partial(model.reverse, name=name), {"idempotency_key": name})


@move("place_order", 4)
def order(turn: Turn) -> Call:
    drinks = turn.drinks()
    event = partial(model.order, drinks=drinks, status="placed")
    return Call(event, {"lines": [{"product_id": "{drink}", "quantity": drinks}]}, is_named=True)


@move("ring_up", 3)
def sale(turn: Turn) -> Call:
    drinks, status = turn.drinks(), turn.random.choice(["accepted", "completed"])
    lines = [{"product_id": "{drink}", "quantity": drinks}]
    body = {"lines": lines, "is_served": status == "completed", "tab_name": "Kim"}
    return Call(partial(model.order, drinks=drinks, status=status), body, is_named=True)


@move("move_order", 6)
def advance(turn: Turn) -> Call:
    return step_forward(turn.ticket(*UNMADE))


def step_forward(ticket: Ticket) -> Call:
    to = FORWARD[FORWARD.index(ticket.status) + 1]
    return Call(partial(model.advance, name=ticket.name, to=to), {"to": to}, ticket.name)


@move("move_order", 2)
def call_off(turn: Turn) -> Call:
    ticket = turn.ticket(*UNMADE)
    if ticket.status == "placed":
        return Call(partial(model.reject, name=ticket.name), {"to": "rejected"}, ticket.name)
    return cancel(ticket)


def cancel(ticket: Ticket) -> Call:
    body = {"to": "cancelled", "disposition": "release"}
    return Call(partial(model.call_off, name=ticket.name), body, ticket.name)


@move("move_order", 2)
def pour_away(turn: Turn) -> Call:
    name = turn.ticket("preparing").name
    body = {"to": "cancelled", "disposition": "waste"}
    return Call(partial(model.pour_away, name=name), body, name)


@move("edit_order")
def remake(turn: Turn) -> Call:
    name = turn.ticket(*FORWARD).name
    body = {"changes": [{"line": 0, "action": "remake"}]}
    return Call(partial(model.remake_one, name=name), body, name)


@move("recall_order", 6)
def recall(turn: Turn) -> Call:
    name = turn.ticket("ready").name
    return Call(partial(model.recall_ready, name=name), {"to": "preparing"}, name)


@move("restore_order")
def restore(turn: Turn) -> Call:
    name = turn.ticket("expired").name
    return Call(partial(model.restore, name=name), None, name)


@move("mark_order_made")
def made_earlier(turn: Turn) -> Call:
    name = turn.ticket(*UNMADE).name
    return Call(partial(model.mark_made, name=name), None, name)


@move("edit_order")
def serve(turn: Turn) -> Call:
    name = turn.ticket(*UNMADE).name
    body = {"changes": [{"line": 0, "action": "serve", "quantity": 1}]}
    return Call(partial(model.serve_one, name=name), body, name)


@move("edit_order")
def one_more(turn: Turn) -> Call:
    ticket = turn.ticket(*UNMADE)
    return _set_quantity(ticket, ticket.drinks + 1)


@move("edit_order")
def one_less(turn: Turn) -> Call:
    ticket = turn.ticket(*FORWARD[:4])
    return _set_quantity(ticket, max(ticket.drinks - 1, 1))


def _set_quantity(ticket: Ticket, drinks: int) -> Call:
    body = {"changes": [{"line": 0, "action": "set_quantity", "quantity": drinks}]}
    return Call(partial(model.set_quantity, name=ticket.name, drinks=drinks), body, ticket.name)


@move("correct_tab", 3)
def void(turn: Turn) -> Call:
    name = turn.ticket(*UNMADE, "ready", having=" tab").name
    said = turn.random.choice([{}, {"return_stock": True}])
    event = partial(model.void_on_tab, name=name, is_unpoured=bool(said))
    return Call(event, {"kind": "void", "reason": "Not wanted", **said}, f"{name} tab")


@move("undo_sale", 2)
def undo(turn: Turn) -> Call:
    name = turn.ticket(*FORWARD[1:]).name
    return Call(partial(model.undo_sale, name=name), {"reason": "Wrong key"}, name)


@move("get_undo_refunds", 0.3)
def preview_undoing(turn: Turn) -> Call:
    name = turn.ticket(*FORWARD[1:]).name
    return Call(partial(model.preview_undoing, name=name), None, name)


BEFORE_UPGRADE: Final = (
    *(receipt_or_waste, delivery, count, cherries, stocktake, batch),
    *(order, sale, advance, serve, one_more, call_off, undo),
)
"""The moves that level 15 treats like the model, as long as the clock moves between them."""


def paperwork(route: str, subject: str = "goods", body: Any = None) -> None:
    """Adds a route that shares code with one that changes stock, and must leave the shelf alone."""
    MOVES.append(Move(route, lambda _: Call(partial(model.do_paperwork), body, subject), 0.3))


BATCH: Final = {
    "makes": {"amount": "1", "unit": "ml"},
    "lines": [{"ingredient_id": "{goods}", "amount": "{pour}", "unit": "{unit}"}],
}

paperwork("add_classics", body={"drinks": []})
paperwork("arrange_menu", body={"sections": [{"name": "Fizzy", "product_ids": ["{drink}"]}]})
paperwork("commit_menu_import", "price list")
paperwork("create_ingredient", body={"name": "Bitters {call}", "unit": "ml"})
paperwork("create_product", body={"name": "Nuts {call}", "section": "Food", "price_minor": 1})
paperwork("quote_sale", body={"lines": [{"product_id": "{snack}", "quantity": 1}]})
paperwork("remove_batch_recipe", "soda")
paperwork("remove_ingredient", "unused")
paperwork("save_batch_recipe", "cordial", BATCH)
paperwork("update_ingredient", body={"low_stock_threshold": {"amount": "2", "unit": "{unit}"}})
paperwork("update_product", "drink", {"section": "Long"})
paperwork("update_products", body={"product_ids": ["{drink}"], "section": "Long"})
