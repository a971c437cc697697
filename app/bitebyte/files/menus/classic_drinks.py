"""States classics as drafts, which the menu import saves like any other drink."""

from collections.abc import Iterable, Mapping

from msgspec.structs import replace

from bitebyte.classics.drafts import VolumeUnit, draft_line
from bitebyte.classics.library import Classic, library
from bitebyte.classics.shelf import Match
from bitebyte.domain.kernel.languages import LANGUAGES
from bitebyte.domain.menu.menu_import import UNPRICED
from bitebyte.domain.menu.product_details import DetailsChange, Translation
from bitebyte.files.menus.draft_drink import DraftDrink, take_draft
from bitebyte.files.menus.menu_builder import MenuBuilder
from bitebyte.files.menus.parsed_menu import ParsedMenu
from bitebyte.files.menus.recipe_lines import ReadOptions


def classic_details(classic: Classic, language: str) -> DetailsChange:
    """Returns the details as the library has them, with the other languages as translations."""
    known = library()
    return DetailsChange(
        glass=known.name_in(language, classic.glass),
        method=known.methods[classic.method][language],
        garnish=known.garnish_in(language, classic),
        tags=classic.tastes,
        translations=tuple(
            Translation(tag, known.name_in(tag, classic.name), known.description_in(tag, classic))
            for tag in LANGUAGES
            if tag != language
        ),
    )


def poured_draft(
    found: Match,
    *,
    language: str,
    volume_unit: VolumeUnit,
    is_declared: Mapping[str, bool],
    is_served: bool = False,
) -> DraftDrink:
    """Returns the drink as made from the bar's own bottles. `is_declared` is keyed by bottle name.

    The library can warn of an allergen but never rules one out: the typical allergens of an
    undeclared bottle are listed on the drink, and its label stays incomplete. So are those of a
    garnish that is not in the recipe. With `is_served`, the bar pours linked kinds by itself.
    """
    known, classic = library(), found.classic
    suspected = {
        allergen
        for pour in found.pours
        for bottle in pour.bottles
        if not is_declared[bottle.name]
        for allergen in bottle.kind.allergens or ()
    }
    if all(pour.line.kind.name != classic.garnish for pour in found.pours):
        suspected.update(known.garnish_allergens(classic))
    return DraftDrink(
        name=known.name_in(language, classic.name),
        section=known.name_in(language, classic.section),
        description=known.description_in(language, classic),
        lines=[
            replace(
                draft_line(pour.line, first.name, volume_unit),
                kind=pour.line.kind.name if is_served else first.fruit or first.kind.name,
            )
            for pour in found.pours
            for first in pour.bottles[:1]
        ],
        details=replace(classic_details(classic, language), allergens=tuple(sorted(suspected))),
    )


def menu_of(drinks: Iterable[tuple[DraftDrink, int | None]], options: ReadOptions) -> ParsedMenu:
    """Each draft comes with its price in minor units, if it has one."""
    builder = MenuBuilder(options)
    for row, (draft, price_minor) in enumerate(drinks, start=1):
        builder.row = row
        builder.begin_product(draft.name)
        priced = replace(draft, price_minor=UNPRICED if price_minor is None else price_minor)
        take_draft(builder, priced, currency="")  # Only options are read in a currency.
    return builder.finish()
