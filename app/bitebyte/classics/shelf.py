"""What can be made from the bottles on a shelf, and which purchase adds most."""

from collections.abc import Iterable, Mapping, Sequence

import msgspec

from bitebyte.classics.brands import kind_of
from bitebyte.classics.library import Classic, Kind, Line, library
from bitebyte.domain.goods.contents import IngredientContents
from bitebyte.domain.goods.ingredient import Ingredient, Tracking
from bitebyte.domain.menu.product import Product, ProductStatus, RecipeLine
from bitebyte.domain.menu.search import search_words
from bitebyte.domain.menu.variant_facts import Label, label_of


class Bottle(msgspec.Struct, frozen=True):
    """Something that is in stock, bottled or not."""

    kind: Kind
    name: str
    available: int | None = None
    """In base units; None if nobody counts it."""


Shelf = Mapping[str, Sequence[Bottle]]
"""By the name of the kind."""


class Pour(msgspec.Struct, frozen=True):
    """A recipe line, and the bottles of one kind that have enough for it."""

    line: Line
    bottles: tuple[Bottle, ...]


class Match(msgspec.Struct, frozen=True):
    """A classic as this shelf makes it. An optional line that the shelf lacks is left out."""

    classic: Classic
    pours: tuple[Pour, ...]
    missing: tuple[Line, ...]


class Purchase(msgspec.Struct, frozen=True):
    """A kind that the shelf lacks, and the drinks that lack nothing else."""

    kind: Kind
    unlocks: tuple[Classic, ...]


def by_kind(ingredients: Iterable[Ingredient]) -> dict[str, list[Ingredient]]:
    """A bar's ingredients by the name of their kind. Left out are those of no known kind, and those
    that recipes cannot measure, such as mint that is kept in grams."""
    found = dict[str, list[Ingredient]]()
    for ingredient in ingredients:
        kind = kind_of(ingredient.name)
        if kind is not None and kind.base_unit == ingredient.base_unit:
            found.setdefault(kind.name, []).append(ingredient)
    return found


def is_counted(ingredient: Ingredient) -> bool:
    """Whether its quantity decides if it is there, and not a tick."""
    return ingredient.tracking == Tracking.EXACT


def is_in_stock(ingredient: Ingredient) -> bool:
    """Whether any of it is there for a new order."""
    return ingredient.available > 0 if is_counted(ingredient) else not ingredient.is_out


def shelf_of(ingredients: Iterable[Ingredient]) -> dict[str, list[Bottle]]:
    """Those that are in stock."""
    kinds = library().kinds
    return {
        name: bottles
        for name, kept in by_kind(ingredients).items()
        if (bottles := [_bottle(kinds[name], one) for one in kept if is_in_stock(one)])
    }


def match(classic: Classic, shelf: Shelf) -> Match:
    """A stand-in is never something that the recipe has already: two rums stay two rums."""
    taken = {line.kind.name for line in classic.recipe}
    pours, missing = list[Pour](), list[Line]()
    for line in classic.recipe:
        choices = (line.kind.name, *(one for one in line.kind.stand_ins if one not in taken))
        bottles = next(filter(None, (_enough(shelf.get(one, ()), line) for one in choices)), ())
        if bottles:
            pours.append(Pour(line, bottles))
            taken.add(bottles[0].kind.name)
        elif not line.is_optional:
            missing.append(line)
    return Match(classic, tuple(pours), tuple(missing))


def purchases(matches: Iterable[Match], shelf: Shelf) -> list[Purchase]:
    """The one that unlocks most comes first. Limes count with their juice, and bourbon also for
    the drinks that ask for rye."""
    short = [one for one in matches if one.missing]
    kinds = library().kinds
    wanted = {line.kind.name for one in short for line in one.missing}
    found = list[Purchase]()
    for kind in kinds.values():
        brought = {kind.name, *kind.gives}
        if wanted.isdisjoint(brought) or (kind.name in shelf and kind.name not in wanted):
            continue
        richer = {**shelf, **{name: [Bottle(kinds[name], name)] for name in brought}}
        unlocks = tuple(
            one.classic
            for one in short
            if len(one.missing) <= len(brought)
            and not brought.isdisjoint((one.missing[0].kind.name, *one.missing[0].kind.stand_ins))
            and not match(one.classic, richer).missing
        )
        if unlocks:
            found.append(Purchase(kind, unlocks))
    found.sort(key=lambda purchase: (-len(purchase.unlocks), not purchase.kind.is_common))
    return _without_repeats(found)


def listed_as(product_names: Iterable[str]) -> set[str]:
    """The classics that are among a bar's products, in any language."""
    known = library()
    listed = {tuple(search_words(name)) for name in product_names}
    return {
        name
        for name, classic in known.classics.items()
        if any(
            tuple(search_words(spelling)) in listed
            for spelling in {*known.spellings(name), *classic.aliases}
        )
    }


def typical_label(found: Match) -> Label:
    """Allergens and strength by the library's model-labelled data, before dilution."""
    lines = [(pour.bottles[0].kind, pour.line.quantity) for pour in found.pours]
    lines += [(line.kind, line.quantity) for line in found.missing]
    recipe = tuple(
        RecipeLine(kind.name, quantity.amount, quantity.unit, quantity.base)
        for kind, quantity in lines
    )
    product = Product(
        id="",
        bar_id="",
        name=found.classic.name,
        section="",
        position=0,
        description="",
        price_minor=0,
        recipe=recipe,
        recipe_version=1,
        status=ProductStatus.ACTIVE.value,
        created_at_ms=0,
    )
    contents = {
        kind.name: IngredientContents(kind.name, "", kind.abv_permille, kind.allergens)
        for kind, _ in lines
    }
    return label_of(product, recipe, contents)


def _bottle(kind: Kind, ingredient: Ingredient) -> Bottle:
    return Bottle(kind, ingredient.name, ingredient.available if is_counted(ingredient) else None)


def _enough(bottles: Sequence[Bottle], line: Line) -> tuple[Bottle, ...]:
    needed = line.quantity.base
    return tuple(one for one in bottles if one.available is None or one.available >= needed)


def _without_repeats(ranked: Iterable[Purchase]) -> list[Purchase]:
    """Lime juice is not offered after limes, nor rye after a bourbon that unlocks the same."""
    kept = list[Purchase]()
    for purchase in ranked:
        names = {classic.name for classic in purchase.unlocks}
        if not any(names <= {classic.name for classic in one.unlocks} for one in kept):
            kept.append(purchase)
    return kept
