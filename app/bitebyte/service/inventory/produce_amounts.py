"""States a home recipe's produce as an amount of its one stock: `2 lime wedges` as 2 wedges of the
bar's limes. Only plain names qualify, because any other word may add an allergen."""

import re
from fractions import Fraction
from typing import Final

from msgspec.structs import replace

from bitebyte.classics.brands import kind_of
from bitebyte.classics.library import library
from bitebyte.classics.product_names import fruit_named, read_product
from bitebyte.domain.inventory.fruit import FRUIT_OF_KIND, Yield
from bitebyte.domain.kernel.names import fold
from bitebyte.domain.kernel.units import Quantity, QuantityError
from bitebyte.files.menus.counted_amounts import counts_whole
from bitebyte.files.menus.recipe_lines import read_amount
from bitebyte.files.menus.shelf import FreshLine
from bitebyte.files.tables import headers
from bitebyte.measures.parser import NO_SIZES, format_amount_of
from bitebyte.measures.term import MeasureRefused
from bitebyte.service.inventory.ingredient_views import IngredientView, is_measured_in
from bitebyte.service.inventory.recognised_kinds import AskedKind
from bitebyte.service.inventory.resolver import Resolver
from bitebyte.service.inventory.suggested_packs import cuts_of

_LAST_WORD: Final = re.compile(r"(.*\w) \(?(\w+)\)?")


_CUT_UP: Final = re.compile(r",? \(?cut in(?:to)? .*", re.IGNORECASE)


def restate_produce(
    resolver: Resolver, name: str, amount: str, is_garnish: bool
) -> FreshLine | None:
    """Returns None if the line is to be read as it was written."""
    named = resolver.named(name)
    food, cut = (name, "") if named else _split_cut(name)
    form = read_product(food).plain_kind
    fruit = FRUIT_OF_KIND.get(form)
    if not (fruit or cut):
        return None
    try:
        reading = read_amount(amount, "", name, NO_SIZES)
    except MeasureRefused, QuantityError:
        return None
    typed = reading.quantity
    if typed.base_unit == "ul" and fruit and not cut and form not in fruit.parts:
        return _juice(resolver, fruit, name, amount)
    if typed.base_unit != "mpc" or reading.is_optional or (cut and typed.unit != "piece"):
        return None
    if cut and not (name.endswith("s)") and Fraction(typed.amount) <= 1):  # `1 lime (wedges)`
        typed, amount = replace(typed, unit=cut), f"{typed.amount} {cut}"
    elif is_garnish and typed.unit == "piece" and typed.amount == "1" and fruit and fruit.cuts:
        typed = (
            typed if counts_whole(typed, amount, is_garnish=True) else replace(typed, unit="slice")
        )
    if fruit and form == fruit.juice:
        return _egg_whites(resolver, fruit, name, typed) if fruit.parts else None
    if (
        fruit
        and form == fruit.kind
        and (restated := _of_liquid_stock(resolver, fruit, food, typed))
    ):
        return restated
    stock = resolver.certain_for_use(food).ingredient
    if stock and stock.ingredient.base_unit == "mpc":
        return None if stock is named else FreshLine(stock.ingredient.name, amount)
    return FreshLine(food, amount) if cut and stock is None else None


def _juice(resolver: Resolver, fruit: Yield, name: str, amount: str) -> FreshLine | None:
    """Asks for the juice, and names the whole fruit only if the bar has no liquid to name."""
    kinds, named = resolver.kinds, resolver.named(name)
    liquid = (kinds.stated(fruit.juice) or AskedKind("", "", None)).bottle
    wholes = (view for view, _ in kinds.fruit_for(fruit.juice) if is_measured_in(view, "ul"))
    if (stock := named or liquid or next(wholes, None)) is None:
        return FreshLine(fruit.juice, amount) if fruit_named(name) and fruit.cuts else None
    if stock.ingredient.base_unit == "ul" and not fruit_named(name):
        return None
    return FreshLine(stock.ingredient.name, amount, kind=fruit.juice if kinds.is_home else "")


def _egg_whites(resolver: Resolver, egg: Yield, name: str, typed: Quantity) -> FreshLine | None:
    stock = resolver.certain_for_use(name).ingredient
    if typed.unit != "piece" or (stock and stock.ingredient.base_unit != "ul"):
        return None
    amount = _as_liquid(stock, egg, Fraction(typed.amount))
    if stock:
        return FreshLine(stock.ingredient.name, amount, kind=resolver.kinds.kind_of(stock))
    spellings = library().spellings(egg.juice)
    name = next((text for text in spellings if fold(name) == fold(text)), egg.juice)
    return FreshLine(name, amount, library().kinds[egg.juice].allergens or ())


def _of_liquid_stock(
    resolver: Resolver, fruit: Yield, food: str, typed: Quantity
) -> FreshLine | None:
    """Handles a fruit that the shelf stocks as its juice. Its slices and twists are garnishes."""
    stock, named = resolver.fruit_stock(fruit), resolver.named(food)
    garnish = kind_of(f"{fruit.kind} {typed.unit}")
    is_in_pieces = named and not named.is_assumed and named.ingredient.base_unit == "mpc"
    if garnish and garnish.name in library().kinds[fruit.juice].gives and not is_in_pieces:
        return FreshLine(garnish.name, typed.amount)
    per_fruit = {"piece": 1, **fruit.cuts}.get(typed.unit)
    if named and named.ingredient.base_unit == "ul":
        stock = named
    elif stock is None or stock.ingredient.base_unit != "ul" or is_in_pieces:
        return None
    elif resolver.kinds.is_home and (stock.is_assumed or fruit.parts):
        return None  # The line keeps its own name, and is served by that stock.
    if per_fruit is None:
        return None
    amount = _as_liquid(stock, fruit, Fraction(typed.amount) / per_fruit)
    return FreshLine(
        stock.ingredient.name, amount, kind=fruit.kind if resolver.kinds.is_home else ""
    )


def _as_liquid(stock: IngredientView | None, fruit: Yield, count: Fraction) -> str:
    if stock and fruit.unit in stock.units.sizes():
        return f"{format_amount_of(count)} {fruit.unit}"
    return f"{format_amount_of(count * fruit.juice_ml)} ml"


def _split_cut(name: str) -> tuple[str, str]:
    """Splits `lime wedges` or `mint (leaves)`. A garnish such as `lemon twist` is its own kind."""
    if (whole := _CUT_UP.sub("", name)) != name and fruit_named(whole):
        return whole, "piece"
    found, own = _LAST_WORD.fullmatch(name), kind_of(name)
    if found is None or (own and own.group == "garnishes" and "(" not in name):
        return name, ""
    food, cut = found[1], headers.kind_of(found[2])
    kind = kind_of(food)
    is_herb = kind is not None and kind.unit == "leaf" and cut in {"leaf", "sprig"}
    return (food, cut) if is_herb or cut in cuts_of(food) else (name, "")
