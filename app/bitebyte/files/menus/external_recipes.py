"""Converts the recipes of other programs, pages and texts into drafts of drinks.

Such recipes rarely have a price, so a new drink is imported unpriced and an existing one keeps its
price. Their amounts are free text: a line that cannot be parsed is kept as unfinished.
"""

import re
from collections import defaultdict
from collections.abc import Iterable
from typing import Final

import msgspec

from bitebyte.domain.kernel.allergens import ALLERGENS
from bitebyte.domain.kernel.limits import (
    DESCRIPTION_LENGTH_MAX,
    MENU_FILE_LINES_MAX,
    NAME_LENGTH_MAX,
    RECIPE_LINES_MAX,
    SECTION_LENGTH_MAX,
    SUBSTITUTES_MAX,
)
from bitebyte.domain.menu.menu_import import UNPRICED
from bitebyte.domain.menu.product_details import (
    METHOD_LENGTH_MAX,
    PHOTO_CREDIT_LENGTH_MAX,
    SOURCE_LENGTH_MAX,
    TAG_LENGTH_MAX,
    TAGS_MAX,
    WORDS_LENGTH_MAX,
    DetailsChange,
)
from bitebyte.files.menus.allergen_cells import allergen_terms
from bitebyte.files.menus.details_text import parse_abv
from bitebyte.files.menus.draft import DraftRecipe
from bitebyte.files.menus.draft_drink import DraftDrink, left_out, take_draft
from bitebyte.files.menus.garnish_text import separate_lines, split_garnishes, without_lead_in
from bitebyte.files.menus.json_normalisation import SECTION_WITHOUT_A_NAME
from bitebyte.files.menus.menu_builder import MenuBuilder
from bitebyte.files.menus.recipe_yield import is_too_little, read_servings
from bitebyte.files.menus.remarks import Remark, cut_off, remarks_in
from bitebyte.files.menus.text_words import split_line
from bitebyte.files.money.prices import check_currency, parse_price
from bitebyte.files.tables.columns import NONE
from bitebyte.files.text.plain_text import plain_text, shortened
from bitebyte.measures.draft_line import DraftLine
from bitebyte.measures.ingredient_text import (
    second_ingredient,
    split_ingredient,
)
from bitebyte.measures.numbers import ARTICLES

_ABV: Final = re.compile(r"(?:[0-9.,]+ ?%? ?[-\N{EN DASH}] ?)?([0-9]{1,3})(?:[.,]([0-9]{1,20}))?")
"""Matches a percentage, or the upper end of a range."""


def _line_of(text: str) -> DraftLine:
    """Splits a free-text line such as `60 ml (2 oz) white rum`."""
    text = plain_text(text, NAME_LENGTH_MAX * 2)
    return msgspec.structs.replace(split_line(text), text=text)


def _plain_line(line: DraftLine) -> DraftLine:
    """Strips markup from a line that is already split."""
    return msgspec.structs.replace(
        line,
        ingredient=plain_text(line.ingredient, NAME_LENGTH_MAX),
        amount=plain_text(line.amount, NAME_LENGTH_MAX),
        bare_name=plain_text(line.bare_name, NAME_LENGTH_MAX),
        full_name=plain_text(line.full_name, NAME_LENGTH_MAX * 2),
    )


def content_of(recipe: DraftRecipe) -> DraftRecipe:
    """Returns what the copies of a recipe have in common, whatever stands around each."""
    return msgspec.structs.replace(recipe, rows=(), photos=(), remarks=())


def take_recipes(reader: MenuBuilder, recipes: Iterable[DraftRecipe], currency: str) -> None:
    """Adds the recipes to `reader` as products. Duplicates, common on web pages, are left out."""
    seen: set[DraftRecipe] = set()
    line_count = 0
    contents = [(recipe, content_of(recipe)) for recipe in recipes]
    remarks = defaultdict[DraftRecipe, list[Remark]](list)
    for recipe, content in contents:
        remarks[content] += recipe.remarks
    for number, (recipe, content) in enumerate(contents, start=1):
        rows = recipe.rows or (number,)
        title = plain_text(recipe.name, NAME_LENGTH_MAX)
        reader.ledger.enter(rows[0], (title,))
        if content in seen:
            reader.ledger.leave_out(rows, "duplicate", title)
            continue
        seen.add(content)
        line_count += max(1, len(recipe.lines))
        if line_count > MENU_FILE_LINES_MAX:
            reader.fault_of_file(f"there are more than {MENU_FILE_LINES_MAX} recipe lines")
            return
        reader.row = rows[0]
        whole = msgspec.structs.replace(recipe, remarks=tuple(remarks[content]))
        _take(reader, whole, currency)


def _take(reader: MenuBuilder, recipe: DraftRecipe, currency: str) -> None:
    title = plain_text(recipe.name, NAME_LENGTH_MAX)
    if not recipe.is_on_sale:
        reader.off_sale(title, recipe.rows)
        return
    reader.begin_product(title, recipe.rows)
    listed = [
        part
        for one in recipe.lines[: RECIPE_LINES_MAX + 1]
        for part in (separate_lines(one) if isinstance(one, str) else [one])
    ]
    said = [
        _line_of(one) if isinstance(one, str) else _plain_line(one)
        for one in listed[:RECIPE_LINES_MAX]
    ]
    for text in (one for one in listed if isinstance(one, str)):
        report_second_ingredient(reader, text)
    servings = _servings(reader, recipe, said)
    names = [] if recipe.is_written_out else _bare_names(said)
    lines = [_spare_line(line, servings) for line in said if line.ingredient]
    if len(listed) > RECIPE_LINES_MAX:
        reader.loss(f"only its first {RECIPE_LINES_MAX} lines can be kept")
    if any(one.amount and not one.ingredient for one in said) or (said and not lines):
        reader.loss("a line names no ingredient")
    _report_unread_keys(reader, recipe)
    _report_cuts(reader, recipe)
    price_minor = UNPRICED
    with reader.reporting("currency"):
        check_currency(recipe.currency if recipe.price else "", currency)
    with reader.reporting("price"):
        price_minor = parse_price(recipe.price, currency) if recipe.price else UNPRICED
    garnish = plain_text(recipe.garnish, DESCRIPTION_LENGTH_MAX)
    garnishes = split_garnishes(garnish)
    if garnishes is not None and not names and len(lines) + len(garnishes) <= RECIPE_LINES_MAX:
        lines += (_spare_line(_garnish_line(text)) for text in garnishes)
        garnish = ""
    elif garnish:
        garnish = without_lead_in(garnish)
    description = plain_text(recipe.description, DESCRIPTION_LENGTH_MAX)
    steps = plain_text(recipe.method, METHOD_LENGTH_MAX)
    drink = DraftDrink(
        name=title,
        section=plain_text(recipe.section, SECTION_LENGTH_MAX) or SECTION_WITHOUT_A_NAME,
        description=description,
        price_minor=price_minor,
        lines=lines,
        left_out=left_out(section=True, description=not description, price_minor=not recipe.price),
        lacks_recipe=not said,
        names=names,
        garnish=garnish,
        details=_details(reader, recipe, garnish, steps),
        remarks=_remarks(recipe, steps, description),
    )
    take_draft(reader, drink, currency)


def _remarks(recipe: DraftRecipe, steps: str, description: str) -> list[Remark]:
    """Returns the recipe's text that is neither in its `steps` nor in its `description`."""
    remarks = [
        *cut_off(_whole(recipe.method), steps),
        *cut_off(_whole(recipe.description), description),
        *remarks_in(_whole(recipe.glass)),
        *(Remark(_whole(text), examined) for text, examined in recipe.remarks),
    ]
    has_abv = _read_abv(recipe.abv)
    return [remark for remark in remarks if not (has_abv and remark.text.startswith("abv:"))]


def _whole(text: str) -> str:
    return plain_text(text, len(text) + METHOD_LENGTH_MAX)


def _report_unread_keys(reader: MenuBuilder, recipe: DraftRecipe) -> None:
    report_unread_allergens(reader, recipe.allergen_keys)
    for key in recipe.ignored_keys:
        reader.overlook(key)
    if unread := plain_text(", ".join(recipe.unread_keys), NAME_LENGTH_MAX):
        reader.loss(f"`{unread}` is not imported, and may be part of the recipe")


def report_unread_allergens(reader: MenuBuilder, keys: Iterable[str]) -> None:
    """Holds the drink back until the user confirms it without the allergens in these fields."""
    if named := plain_text(", ".join(keys), NAME_LENGTH_MAX):
        reader.loss(f"`{named}` is not imported; add these allergens to the drink afterwards")


def report_second_ingredient(reader: MenuBuilder, line: str) -> None:
    """Holds the drink back if a free-text line seems to list two ingredients."""
    if second := second_ingredient(plain_text(line, NAME_LENGTH_MAX * 2)):
        reader.loss(f"`{second}` may be another ingredient; if so, put it on its own line")


def _bare_names(lines: list[DraftLine]) -> list[str]:
    """Returns the ingredients' names if no line has an amount, as on a printed menu."""
    return [] if any(one.amount for one in lines) else [n for one in lines if (n := one.ingredient)]


def _servings(reader: MenuBuilder, recipe: DraftRecipe, lines: list[DraftLine]) -> int:
    """Returns the number of drinks that the recipe makes. `["4", "4 glasses"]` and `["4", "1
    pitcher"]` are four, but `["1", "1 pitcher"]` is reported as unclear."""
    counts = {read_servings(text) for text in recipe.servings}
    known = [count for count in counts if count is not None]
    if len(known) == 1 and (known[0] > 1 or len(counts) == 1):
        if not is_too_little(lines, known[0]):
            return known[0]
        reader.loss(f"its amounts are too small for {known[0]} drinks; they would make one drink")
    elif counts:
        said = plain_text(", ".join(recipe.servings), NAME_LENGTH_MAX)
        reader.loss(
            f"it makes `{said}`, which is no number of drinks; all of it would be one drink"
        )
    return 1


def _spare_line(line: DraftLine, servings: int = 1) -> DraftLine:
    """The line's ingredient and amount are already plain text, and are not unescaped again."""
    names = (line.substitutes or ())[:SUBSTITUTES_MAX]
    return msgspec.structs.replace(
        line,
        ingredient=shortened(line.ingredient, NAME_LENGTH_MAX),
        amount=shortened(line.amount, NAME_LENGTH_MAX),
        substitutes=tuple(filter(None, (plain_text(name, NAME_LENGTH_MAX) for name in names))),
        text=line.text or f"{line.amount} {line.ingredient}",
        servings=servings,
        is_spare=True,
    )


def free_text_line(reader: MenuBuilder, text: str, servings: int = 1) -> DraftLine:
    """Reads a line such as `50 ml gin`."""
    report_second_ingredient(reader, text)
    return _spare_line(_line_of(text), servings)


def _garnish_line(text: str) -> DraftLine:
    found = split_ingredient(text)
    amount = "1" if found.amount.casefold() in {"", *ARTICLES} else found.amount
    return DraftLine(found.ingredient, amount, is_optional=True, is_garnish=True)


def _read_abv(text: str) -> int | None:
    # Ignore an ABV below 1: it may be a fraction, or the other program's value for "unknown".
    abv = _ABV.match(text.strip())
    return parse_abv(f"{abv[1]}.{abv[2] or 0}") if abv and 0 < int(abv[1]) < 100 else None


def _details(
    reader: MenuBuilder, recipe: DraftRecipe, garnish: str, method: str
) -> DetailsChange | None:
    """Missing details are left unchanged. A term that is no allergen holds the drink back."""
    tags = dict.fromkeys(plain_text(tag.replace(";", " "), TAG_LENGTH_MAX) for tag in recipe.tags)
    terms = [term for term in allergen_terms(", ".join(recipe.allergens)) if term != NONE]
    unknown = [term for term in terms if term not in ALLERGENS]
    report_unread_allergens(reader, unknown)
    details = DetailsChange(
        glass=plain_text(recipe.glass, WORDS_LENGTH_MAX) or None,
        method=method or None,
        garnish=plain_text(garnish, WORDS_LENGTH_MAX) or None,
        abv_permille=_read_abv(recipe.abv),
        tags=tuple(filter(None, tags))[:TAGS_MAX] or None,
        allergens=tuple(x for x in terms if x in ALLERGENS) if recipe.allergens else None,
        has_partial_allergens=bool(unknown),
        source=_credit(recipe.source, SOURCE_LENGTH_MAX) or None,
        photo_credit=_credit(recipe.photo_credit, PHOTO_CREDIT_LENGTH_MAX) or None,
    )
    return None if details == DetailsChange() else details


def _credit(text: str, length_max: int) -> str:
    """Cleans one line. An address's `&copy=1` must not be taken for a character reference."""
    if "://" in text:
        text = text.replace("&amp;", "&").replace("&", "&amp;")
    return plain_text(" ".join(text.split()), length_max)


def _report_cuts(reader: MenuBuilder, recipe: DraftRecipe) -> None:
    """Names the drink in a note for each of its texts that is too long to keep whole."""
    for what, text, length_max in (
        ("instructions", recipe.method, METHOD_LENGTH_MAX),
        ("description", recipe.description, DESCRIPTION_LENGTH_MAX),
        ("source", recipe.source, SOURCE_LENGTH_MAX),
        ("photo credit", recipe.photo_credit, PHOTO_CREDIT_LENGTH_MAX),
    ):
        if len(text) > length_max and len(plain_text(text, length_max + 2)) > length_max:
            reader.remark(f"only the first {length_max:,} characters of the {what} are kept")
