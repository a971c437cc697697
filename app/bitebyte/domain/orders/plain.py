"""Which rows a plain order may meet, and what the compiled twin of `placing` has to know of them.

An order is plain if it is simply accepted: of somebody with an account, at a bar without tabs,
price rules or a limit of open orders, of drinks without choices or hours, and so far within the
stock that no alert opens. A description is None for a row with which no order is (decision 0045).
"""

from typing import Final

import msgspec

from bitebyte.domain.goods.ingredient import Ingredient
from bitebyte.domain.goods.stock import EXACT
from bitebyte.domain.kernel.entity import Entity
from bitebyte.domain.kernel.limits import (
    ORDER_LINE_QUANTITY_MAX,
    ORDER_LINES_MAX,
    ORDER_NOTE_LENGTH_MAX,
)
from bitebyte.domain.menu.product import Product, ProductStatus
from bitebyte.domain.people.accounts import Account
from bitebyte.domain.people.bar import Bar
from bitebyte.domain.people.guests import GUEST


class Limits(msgspec.Struct, frozen=True):
    """Of any order."""

    lines_max: int
    line_quantity_max: int
    note_length_max: int


LIMITS: Final = Limits(ORDER_LINES_MAX, ORDER_LINE_QUANTITY_MAX, ORDER_NOTE_LENGTH_MAX)


class PlainBar(msgspec.Struct, frozen=True, gc=False):
    """`before` and `after` are the row's bytes around day and number."""

    currency: str
    accepts_at_once: bool
    order_day: str
    order_number_last: int
    before: bytes
    after: bytes


class PlainProduct(msgspec.Struct, frozen=True, gc=False):
    """`takes`: what one serving needs of each ingredient that is not optional."""

    bar_id: str
    name: str
    price_minor: int
    recipe_version: int
    takes: list[tuple[str, int]]


class PlainIngredient(msgspec.Struct, frozen=True, gc=False):
    """Above `reserved_max` it is short, or an alert opens. `before` and `after` are the row's bytes
    around `reserved`."""

    is_counted: bool
    on_hand: int
    reserved: int
    reserved_max: int
    before: bytes
    after: bytes


def is_plain_account(account: Account) -> bool:
    """Whether its orders can be plain."""
    return not account.is_deleted and account.role != GUEST


def describe_bar(bar: Bar) -> PlainBar | None:
    """None while it is paused, or counts open orders."""
    if bar.is_paused or bar.open_orders_max:
        return None
    around = _bytes_around(bar, "order_day", "order_number_last")
    return PlainBar(
        bar.currency, bar.accepts_at_once, bar.order_day, bar.order_number_last, *around
    )


def describe_product(product: Product) -> PlainProduct | None:
    """None unless it is served at any time."""
    if product.status != ProductStatus.ACTIVE or product.is_eighty_sixed or product.details.hours:
        return None
    takes = [
        (one.ingredient_id, one.quantity_base) for one in product.recipe if not one.is_optional
    ]
    return PlainProduct(
        product.bar_id, product.name, product.price_minor, product.recipe_version, takes
    )


def describe_ingredient(ingredient: Ingredient) -> PlainIngredient | None:
    """None if it is not counted and marked as out."""
    is_counted = ingredient.tracking == EXACT
    if not is_counted and ingredient.is_out:
        return None
    on_hand = reserved_max = ingredient.on_hand
    if ingredient.threshold_base is not None and ingredient.open_alert_id is None:
        reserved_max = min(on_hand, on_hand - ingredient.threshold_base - 1)
    around = _bytes_around(ingredient, "reserved")
    return PlainIngredient(is_counted, on_hand, ingredient.reserved, reserved_max, *around)


def _bytes_around(row: Entity, *fields: str) -> tuple[bytes, bytes]:
    """The row as the state hash has it, cut before and after fields that follow each other."""
    encode, values = msgspec.msgpack.encode, msgspec.structs.astuple(row)
    start = row.__struct_fields__.index(fields[0])
    whole = encode(row)
    # A list of up to 15 values has one byte before them.
    after_bytes = len(encode(values[start + len(fields) :])) - 1
    from_start_bytes = len(encode(values[start:])) - 1
    assert len(fields) < len(values) - start <= 15, "some fields follow, and not too many"
    return whole[:-from_start_bytes], whole[-after_bytes:]
