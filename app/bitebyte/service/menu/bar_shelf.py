"""Answers what `resolve` asks about a bar's names, with the resolver and the catalogue."""

from collections.abc import Mapping
from functools import cache, partial
from typing import override

from bitebyte.classics.brands import is_example_of
from bitebyte.classics.library import library
from bitebyte.classics.line_name import read_line_name
from bitebyte.classics.product_names import base_unit_of_kind
from bitebyte.classics.typed_name import typed_name
from bitebyte.domain.inventory.fruit import FRUIT_OF_KIND
from bitebyte.domain.inventory.ingredient_details import pack_to_repeat
from bitebyte.domain.kernel.limits import NAME_LENGTH_MAX
from bitebyte.domain.kernel.names import fold
from bitebyte.domain.kernel.units import Quantity
from bitebyte.domain.menu.product import ALTERNATIVES_MAX, Wording
from bitebyte.files.menus.shelf import FreshLine, Match, Shelf, Stock, WordedName
from bitebyte.files.text.printable import printable
from bitebyte.measures.regional_sizes import regional_sizes
from bitebyte.service.inventory.produce_amounts import restate_produce
from bitebyte.service.inventory.recognised_kinds import AskedKind
from bitebyte.service.inventory.resolver import Resolver
from bitebyte.service.inventory.suggested_packs import cuts_of


class BarShelf(Shelf):
    """A bar's shelf for one recipe or file. `sizes` are those that the user has stated."""

    def __init__(self, resolver: Resolver, timezone: str, sizes: Mapping[str, Quantity]) -> None:
        stock = (
            Stock(row.name, row.unit, view.units.conversions, pack_to_repeat(view.details))
            for view in resolver.by_id.values()
            if (row := view.ingredient)
        )
        super().__init__(stock, sizes={**regional_sizes(timezone), **sizes}, names=resolver.names())
        self.resolver, self.is_home = resolver, resolver.kinds.is_home
        self._first_names = dict[object, str]()
        """The first spelling of each new product, which its other spellings share."""
        # A collection repeats few names in thousands of lines.
        self._matches = cache(self._match)
        self._worded = cache(self._take_apart)
        self._fresh = cache(partial(restate_produce, resolver))

    @override
    def match(self, name: str, /) -> Match:
        return self._matches(name)

    def _match(self, name: str) -> Match:
        found, product = self.resolver.certain_for_use(name), typed_name(name).product
        kind = found.kind.name if found.kind else ""
        if found.ingredient:
            row = found.ingredient.ingredient
            return Match((row.name,), kind, row.base_unit)
        if found.kind or not self.is_home:
            return Match((), kind, self._base_unit(found.kind) if found.kind else "")
        key = (product.key, product.sizes, product.abv_permille)
        if fold(first := self._first_names.setdefault(key, name)) == fold(name):
            return Match()
        return Match((first,), "", base_unit_of_kind(product.kind) if product.kind else "ul")

    @override
    def kind_called(self, text: str, /) -> Match:
        kinds = self.resolver.kinds
        if (asked := kinds.stated(text)) is None:
            return Match()
        fruit = [view for view, _ in kinds.fruit_for(asked.name)] if self.is_home else []
        bottles = [asked.bottle] if asked.bottle else fruit
        names = tuple(view.ingredient.name for view in bottles)
        return Match(names, asked.name, self._base_unit(asked))

    def _base_unit(self, asked: AskedKind) -> str:
        """A kind of the bar's own that has no bottle is measured like its stand-in."""
        is_known = asked.bottle or asked.name in library().kinds or asked.name in FRUIT_OF_KIND
        poured = () if is_known else self.resolver.kinds.sources(asked.name)
        return next((view.ingredient.base_unit for view in poured), asked.base_unit)

    @override
    def worded(self, name: str, /) -> WordedName | None:
        return self._worded(name)

    def _take_apart(self, text: str) -> WordedName | None:
        if not self.is_home:
            return None
        resolver = self.resolver
        named = resolver.named(text)
        is_alias = named is not None and named.name.key != typed_name(text).key
        if named and (is_alias or not named.is_assumed):
            return None
        line = read_line_name(text)
        if line.name == text or len(line.name) > NAME_LENGTH_MAX:
            return None
        asked, own = resolver.kinds.stated(line.name), resolver.named(line.name)
        kind = typed_name(line.name).product.kind
        # Only a line that asks for a kind has alternatives, so an unknown name becomes one.
        is_new_kind = line.alternatives and not (asked or kind or (own and own.kind))
        base_unit = base_unit_of_kind(kind) if kind else ""
        return WordedName(
            line.name, base_unit, self._wording(text), line.name if is_new_kind else ""
        )

    @override
    def wording(self, text: str, kind: str, /) -> Wording | None:
        """A text that names another kind is left over from before an edit, and is dropped."""
        if not (text and self.is_home):
            return None
        asked = self.resolver.kinds.stated(read_line_name(text).name)
        return None if kind and asked and asked.name != kind else self._wording(text)

    def _wording(self, text: str) -> Wording:
        line = read_line_name(text)
        stated = ((name, self.resolver.kinds.stated(name)) for name in line.alternatives)
        kinds = dict.fromkeys(_stored(asked.name if asked else name) for name, asked in stated)
        return Wording(_stored(text), _stored(line.preferred), tuple(kinds)[:ALTERNATIVES_MAX])

    @override
    def fresh(self, name: str, amount: str, is_garnish: bool, /) -> FreshLine | None:
        return self._fresh(name, amount, is_garnish) if self.is_home else None

    @override
    def is_example(self, name: str, bare_name: str, /) -> bool:
        return not self.resolver.named(name) and is_example_of(name, bare_name)

    @override
    def cuts_of(self, name: str, /) -> Mapping[str, int]:
        return cuts_of(name)


class VenueFileShelf(BarShelf):
    """A venue's file changes much at once, so there a match is only suggested, unless it is a kind
    that the venue pours or has several bottles of."""

    @override
    def _match(self, name: str) -> Match:
        kinds, own = self.resolver.kinds, self.resolver.named(name)
        asked = kinds.asked_by(name, own)
        if (
            asked
            and asked.bottle
            and (kinds.is_used(asked.name) or len(kinds.bottles[asked.name]) > 1)
        ):
            return Match((asked.bottle.ingredient.name,), asked.name, asked.base_unit)
        return Shelf.match(self, name)


def _stored(text: str) -> str:
    text = printable(" ".join(text.split()))
    return text if len(text) <= NAME_LENGTH_MAX else f"{text[: NAME_LENGTH_MAX - 1]}…"
