"""Looks up a bar's ingredients and their units by name, for resolving recipe lines."""

from collections.abc import Iterable, Mapping
from copy import copy
from typing import Final, Self

import msgspec

from bitebyte.classics.typed_name import name_key
from bitebyte.domain.inventory.ingredient_details import IngredientUnits, UnitConversion
from bitebyte.domain.kernel.names import fold
from bitebyte.domain.kernel.units import UNITS, Quantity
from bitebyte.domain.menu.product import Wording
from bitebyte.files.menus.counted_amounts import with_cuts, with_yields
from bitebyte.measures.parser import NO_SIZES

AT_THIS_BAR: Final = "at this bar"


class Stock(msgspec.Struct, frozen=True, gc=False):
    """An ingredient and how it is measured."""

    name: str
    unit: str
    conversions: tuple[UnitConversion, ...] = ()
    pack: tuple[str, int | None] | None = None
    """The pack unit and price that an import must repeat (`pack_to_repeat`)."""
    where: str = AT_THIS_BAR
    """Where the unit comes from, for messages."""

    @property
    def base_unit(self) -> str:
        return UNITS[self.unit].base_unit


class Match(msgspec.Struct, frozen=True, gc=False):
    """The ingredients and kind that a name matches without a question. Any field may be empty."""

    bottles: tuple[str, ...] = ()
    """The ingredients that the line can name, best first."""
    kind: str = ""
    base_unit: str = ""
    """The base unit in which the kind, or else the bottle, is measured."""


class WordedName(msgspec.Struct, frozen=True, gc=False):
    """A line's name that says more than its ingredient, as `gin (I use Tanqueray)` does."""

    name: str
    """The part to resolve as an ingredient."""
    base_unit: str
    """The base unit in which that is usually measured, or "" if it is unknown."""
    wording: Wording
    new_kind: str = ""
    """Set if the name must become one of the bar's own kinds."""


class FreshLine(msgspec.Struct, frozen=True, gc=False):
    """A line of fresh produce, in the name and measure of the shelf."""

    ingredient: str
    amount: str
    allergens: tuple[str, ...] = ()
    """The allergens to declare, if the ingredient is new."""
    kind: str = ""


class Shelf:
    """A bar's ingredients, known only by their names and aliases. This layer cannot import the
    catalogue of kinds, so the service's `BarShelf` overrides the methods that need it."""

    is_home = False

    def __init__(
        self,
        stock: Iterable[Stock] = (),
        *,
        sizes: Mapping[str, Quantity] = NO_SIZES,
        names: Mapping[str, str] | None = None,
    ) -> None:
        self.stock = {fold(ingredient.name): ingredient for ingredient in stock}
        self.defined = set[str]()
        """The folded names that the file being read defines. They mean only themselves."""
        self.sizes = sizes
        """The sizes of measures that have no standard one, such as 4 cl for a shot."""
        self._names = names or {}
        """Maps the `name_key` of each ingredient and alias to the ingredient's name."""

    def for_file(self) -> Self:
        """Returns a copy to which a file can add its own ingredients."""
        shelf = copy(self)
        shelf.stock, shelf.defined = dict(self.stock), set()
        return shelf

    def own_name(self, name: str) -> str:
        """Returns the bar's name for an alias. Any other name is returned as it is."""
        return name if fold(name) in self.stock else self._names.get(name_key(name), name)

    def units_of(self, name: str) -> IngredientUnits | None:
        """Returns an ingredient's conversions, with the cuts of a fruit. A new one counts whole."""
        if stock := self.stock.get(fold(name)):
            units = IngredientUnits(
                stock.base_unit, with_yields(name, stock.unit, stock.conversions)
            )
        else:
            units = IngredientUnits("mpc", with_cuts(name, "piece"))
        return units if units.conversions else None

    def match(self, name: str, /) -> Match:
        own = self.stock.get(fold(self.own_name(name)))
        return Match((own.name,), "", own.base_unit) if own else Match()

    def kind_called(self, _text: str, /) -> Match:
        """Looks up a kind by any of its names."""
        return Match()

    def worded(self, _name: str, /) -> WordedName | None:
        """Takes a name apart. Returns None if it is to be resolved as a whole."""
        return None

    def wording(self, _text: str, _kind: str, /) -> Wording | None:
        """Returns the wording of a line whose ingredient and kind are stated beside its text."""
        return None

    def fresh(self, _name: str, _amount: str, _is_garnish: bool, /) -> FreshLine | None:
        """Restates a line of produce. Returns None if it is to be read as it was written."""
        return None

    def is_example(self, _name: str, _bare_name: str, /) -> bool:
        """Returns whether a name such as `Gin (Beefeater)` only gives an example of `Gin`."""
        return False

    def cuts_of(self, _name: str, /) -> Mapping[str, int]:
        """Returns how many of each cut the fruit of this name usually gives."""
        return {}
