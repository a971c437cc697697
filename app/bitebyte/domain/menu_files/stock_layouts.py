"""The fields of stocktakes and deliveries, and the rules by which their columns get them."""

from typing import Final

from bitebyte.domain.menu_files.headers import BEFORE_TAX, phrases, without
from bitebyte.domain.menu_files.mapping import Column, Field, Layout, Mapping
from bitebyte.domain.menu_files.menu_layout import choose_names, holds_numbers
from bitebyte.domain.money.currencies import names_currency

_SHARED: Final = (
    Field("ingredient", ("ingredient", "product"), is_vital=True),
    Field("barcode", ("barcode",)),
    Field("unit", ("unit",)),
    Field("size", ("size",), "quantity", is_vital=True),
    Field("per_case", ("per case",), "number"),
)
_COUNTED: Final = ("count", "amount|quantity|stock|measure")
_RECEIVED: Final = ("received", "quantity|count|measure", "amount")
_PER_UNIT: Final = phrases(
    "unit price, unit cost, default unit cost, cost per item, einzelpreis, stückpreis, pu,"
    " prix unitaire, precio unitario, 单价, 單價"
)
_EACH: Final = ("each", "unit", "einheit", "unité", "unidad")


def _choose_shared(mapping: Mapping) -> None:
    choose_names(mapping, "ingredient")
    for name in ("barcode", "size", "per_case"):
        mapping.choose(name, fits=lambda column: bool(column.filled))
    is_stated = bool(mapping.of("amount"))
    mapping.choose("unit", fits=lambda column: not holds_numbers(column))
    mapping.choose("amount")
    if not mapping.of("amount") and not mapping.is_asked("amount"):
        for column in filter(holds_numbers, mapping.free("unit")):  # `Units`
            mapping.assign(column, "amount")
    if not is_stated:
        _ask_about_parts(mapping)
    if not mapping.of("barcode"):
        mapping.require("ingredient")


def _ask_about_parts(mapping: Mapping) -> None:
    """`Cases` beside `Bottles`, or `Count` beside `Count (cellar)`, may be parts of one amount."""
    asked = [one for one in mapping.questions if one.field == "amount"]
    chosen = mapping.of("amount") or [mapping.columns[n - 1] for one in asked for n in one.numbers]
    own = {column.heading.meaning for column in chosen}
    rivals = {column.number: column for column in chosen} | {
        one.number: one
        for one in mapping.free("measure", "opened", *own)
        if holds_numbers(one) and (one.heading.is_leading or one.heading.meaning not in own)
    }
    if chosen and len(rivals) > 1:
        for column in chosen:
            column.field = column.unit = ""
        mapping.questions = [one for one in mapping.questions if one not in asked]
        mapping.ask_which("amount", [rivals[number] for number in sorted(rivals)])


def _settle_stocktake(mapping: Mapping) -> None:
    _choose_shared(mapping)
    mapping.require("amount")


def _settle_delivery(mapping: Mapping) -> None:
    _choose_shared(mapping)
    if not mapping.of("amount") and not mapping.is_asked("amount"):
        for column in mapping.free("ordered")[:1]:
            mapping.ask_whether("amount", column)
    mapping.require("amount")
    for name in ("total", "discount", "currency"):
        mapping.choose(name, fits=lambda column: bool(column.filled))
    if not mapping.of("total") and not mapping.is_asked("total") and mapping.of("amount"):
        for column in mapping.free("amount")[:1]:  # An invoice's word for the line total.
            mapping.ask_whether("total", column)
    if mapping.of("price") or mapping.of("total") or mapping.is_asked("total"):
        return
    for column in mapping.free("cost", "price"):
        if priced_per(mapping, column) and not mapping.of("price"):
            mapping.assign(column, "price")
            column.unit = "".join(filter(names_currency, _signs(mapping, column)))
            return
    mapping.choose("price", fits=lambda column: bool(column.filled))
    for column in mapping.of("price"):
        heading = column.heading
        is_each = heading.name in _PER_UNIT or heading.label.casefold().endswith(_EACH)
        if not is_each and any(v != "1" for one in mapping.of("amount") for v in one.filled):
            column.field = column.unit = ""
            mapping.ask_whether("price", column, "total")


def _signs(mapping: Mapping, column: Column) -> list[str]:
    return [word for word in column.heading.qualifier if not mapping.read_unit((word,), "quantity")]


def priced_per(mapping: Mapping, column: Column) -> str:
    """The measure of `Price per litre` or `€/kg`; empty for any other header."""
    signs = set(filter(names_currency, _signs(mapping, column)))
    words = tuple(one for one in without(column.heading.qualifier, BEFORE_TAX) if one not in signs)
    return mapping.read_unit(words, "quantity") or ""


STOCKTAKE: Final = Layout(
    (*_SHARED, Field("amount", _COUNTED, "quantity", is_vital=True, repeats=True)),
    ("ingredient", "amount"),
    _settle_stocktake,
)
DELIVERY: Final = Layout(
    (
        *_SHARED,
        Field("amount", _RECEIVED, "quantity", is_vital=True, repeats=True),
        Field("price", ("cost", "price"), "money", is_vital=True),
        Field("total", ("total|value",), "money", is_vital=True),
        Field("discount", ("discount",), "number"),
        Field("currency", ("currency",)),
    ),
    ("ingredient", "amount"),
    _settle_delivery,
    takes_net_prices=True,
)


def is_menu(mapping: Mapping) -> bool:
    """Whether a table has drinks beside their ingredients, or prices and nothing to count."""
    meanings = {column.heading.meaning for column in mapping.columns if column.heading.is_leading}
    has_amount = mapping.of("amount") or any(
        one.field == "amount" and one.kind != "missing" for one in mapping.questions
    )
    return not any(column.is_stated for column in mapping.columns) and (
        {"product", "ingredient"} <= meanings
        or ({"product", "price"} <= meanings and not has_amount and len(mapping.columns) <= 2)
        or ({"product", "price", "section"} <= meanings and not has_amount)
    )
