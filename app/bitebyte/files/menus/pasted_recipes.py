"""Fits recipes in plain text into the drink editor's fields, and keeps what does not fit."""

import re
from collections.abc import Mapping, Sequence
from typing import Final

import msgspec
from msgspec.structs import replace

from bitebyte.domain.kernel.limits import NAME_LENGTH_MAX, RECIPE_LINES_MAX
from bitebyte.domain.kernel.units import Quantity
from bitebyte.domain.menu.product_details import METHOD_LENGTH_MAX, WORDS_LENGTH_MAX
from bitebyte.files.menus.draft import DraftRecipe
from bitebyte.files.menus.garnish_text import separate_lines
from bitebyte.files.menus.recipe_lines import TYPED_LENGTH_MAX, is_ice, is_never_stocked
from bitebyte.files.menus.recipe_text import NO_ROLES, RecipeText, read_recipe_text
from bitebyte.files.menus.recipe_yield import (
    SIZE_BEHIND,
    for_one_drink,
    is_too_little,
    read_servings,
    volume_ul,
)
from bitebyte.files.menus.remarks import (
    UnlistedFoods,
    line_remark,
    no_foods,
    remarks_in,
    with_remarks,
)
from bitebyte.files.menus.text_lacking import Listed
from bitebyte.files.menus.text_words import Role, split_line
from bitebyte.measures.draft_line import DraftLine
from bitebyte.measures.ingredient_text import LENGTH_MAX, second_ingredient
from bitebyte.measures.parser import NO_SIZES, read_measure
from bitebyte.measures.term import MeasureRefused

PASTED_LENGTH_MAX: Final = 20_000
"""Enough for all the text of a recipe's web page."""

_DRINK_UL_MAX: Final = 480_000
"""A recipe with more than a pint in it is for a jug."""
_RIM: Final = re.compile(r"\brim(?:s|ming)?\b", re.IGNORECASE)


class PastedRecipe(msgspec.Struct, frozen=True, gc=False, kw_only=True):
    name: str
    description: str
    price: str
    lines: tuple[DraftLine, ...]
    """The amounts make one drink."""
    method: str
    garnish: str
    glass: str
    servings: int
    """The number by which the amounts were divided."""
    unplaced: tuple[str, ...]
    source: str = ""
    is_yield_unclear: bool = False
    """Whether the amounts are probably for several drinks, but the text does not say how many."""


class PastedLine(msgspec.Struct, frozen=True, gc=False):
    number: int
    text: str
    """The line as it was written."""
    role: Role
    recipe: int | None
    """The position of the recipe in whose part of the text it stands."""
    lacking: tuple[str, ...]
    """The amounts and known ingredients in it that the recipe lacks."""


class PastedText(msgspec.Struct, frozen=True, gc=False):
    recipes: tuple[PastedRecipe, ...]
    unplaced: tuple[str, ...]
    lines: tuple[PastedLine, ...]


def read_pasted(
    text: str,
    sizes: Mapping[str, Quantity] = NO_SIZES,
    *,
    roles: Mapping[int, Role] = NO_ROLES,
    keeps_words: bool = False,
    servings: int | None = None,
    unlisted_foods: UnlistedFoods = no_foods,
) -> PastedText:
    """Reads at most `PASTED_LENGTH_MAX` characters. Never fails. With `keeps_words`, a line that
    has remarks also has its `full_name`. `servings` replaces the yield that the text states."""
    read = read_recipe_text(text, roles)
    # The editor takes no section from a text, because a section decides the tax.
    titles = (
        n for n in read.headings if any(map(str.isalnum, read.written[n].partition("```")[0]))
    )
    unplaced = (read.written[number].strip() for number in sorted((*titles, *read.unplaced)))
    recipes = [
        _with_remarks(_fitted(recipe, read, sizes, keeps_words, servings), recipe, unlisted_foods)
        for recipe in read.recipes
    ]
    return PastedText(tuple(recipes), tuple(unplaced), _shown_lines(read, recipes))


def _shown_lines(read: RecipeText, recipes: Sequence[PastedRecipe]) -> tuple[PastedLine, ...]:
    """A written line that holds several parts of a recipe has the role that matters most."""
    shown = {n: PastedLine(n, text, "ignored", None, ()) for n, text in read.written.items()}
    for at, lines in enumerate(read.lines):
        position, listed, unplaced = None, Listed([]), ()
        if at < len(recipes):
            position, unplaced = at, recipes[at].unplaced
            texts = (text for line in read.recipes[at].lines for text in separate_lines(str(line)))
            listed = Listed([x for x in texts if x not in unplaced], recipes[at].garnish)
        lacking = listed.lacks_in(lines, read.written)
        for line in lines:
            own = "ignored" if line.role == "step" and line.text in unplaced else line.role
            for number in line.numbers:
                old = shown[number]
                role = own if old.role == "ignored" or own == "ingredient" else old.role
                marks = tuple(dict.fromkeys(lacking.get(number, ())))
                shown[number] = PastedLine(number, old.text, role, position, marks)
    return tuple(shown.values())


def _with_remarks(
    fitted: PastedRecipe, recipe: DraftRecipe, unlisted_foods: UnlistedFoods
) -> PastedRecipe:
    """Text that fits no field is not saved, so the method keeps what the label needs of it."""
    worded = {line.full_name for line in fitted.lines}
    lines = (split_line(str(line)) for line in recipe.lines)
    remarks = (
        *recipe.remarks,
        *remarks_in("\n".join((*fitted.unplaced, ", ".join(recipe.allergens)))),
        *(line_remark(x.full_name, x.ingredient) for x in lines if x.full_name not in worded),
    )
    names = (line.bare_name for line in fitted.lines)
    return replace(fitted, method=with_remarks(fitted.method, remarks, names, unlisted_foods))


def _fitted(
    recipe: DraftRecipe,
    read: RecipeText,
    sizes: Mapping[str, Quantity],
    keeps_words: bool,
    answered: int | None,
) -> PastedRecipe:
    stated, written = "".join(recipe.servings), read.written
    servings = answered or read_servings(stated)
    with_label = (written[row].strip() for row in recipe.rows if written[row].endswith(stated))
    unplaced = [] if servings else [next(with_label, stated)]
    lines: list[DraftLine] = []
    garnishes = [recipe.garnish] if recipe.garnish else []
    for text in (part for line in recipe.lines for part in separate_lines(str(line))):
        line = _with_stated_size(split_line(text), text, sizes)
        says_more = line.full_name != line.ingredient and len(line.full_name) <= NAME_LENGTH_MAX
        if not (keeps_words and says_more):
            line = replace(line, full_name="")
        if (
            not line.amount
            and _RIM.search(text)
            and len("; ".join([*garnishes, text])) <= WORDS_LENGTH_MAX
        ):
            garnishes.append(text)
        elif len(lines) < RECIPE_LINES_MAX and _fits(line, text):
            lines.append(line)
        else:
            unplaced.append(text)
    rows = set(recipe.rows)
    unplaced += (comment for number, comment in read.comments if number in rows)
    method, further_steps = _steps_that_fit(recipe.method)
    unplaced += further_steps
    if servings and not answered and is_too_little(lines, servings, sizes):
        servings = None
    total_ul = volume_ul(lines, sizes)
    is_batch = not (stated or answered) and total_ul > _DRINK_UL_MAX
    # Parts are a ratio, which is the same for any number of drinks.
    parts = [line for line in lines if unsized_measure(line, sizes) == "part" and not total_ul]
    return PastedRecipe(
        name=recipe.name,
        description=recipe.description,
        price=recipe.price,
        lines=tuple(
            line if line in parts else for_one_drink(line, servings or 1, sizes) for line in lines
        ),
        method=method,
        garnish="; ".join(garnishes),
        glass=recipe.glass,
        servings=servings or 1,
        unplaced=tuple(unplaced),
        source=recipe.source,
        is_yield_unclear=(servings is None and not parts) or is_batch,
    )


def _steps_that_fit(method: str) -> tuple[str, list[str]]:
    """Returns the first steps, and those for which a drink's method has no room."""
    if len(method) <= METHOD_LENGTH_MAX:
        return method, []
    end = max(method.rfind("\n", 0, METHOD_LENGTH_MAX + 1), 0)
    return method[:end], method[end:].strip().splitlines()


def _fits(line: DraftLine, text: str) -> bool:
    """A recipe line needs one ingredient. Ice would count towards the drink's volume, and water
    without an amount could not be saved."""
    if is_ice(line.bare_name) or (is_never_stocked(line.ingredient) and not line.amount):
        return False
    is_short = len(text) <= LENGTH_MAX and len(line.amount) <= TYPED_LENGTH_MAX
    return is_short and 0 < len(line.ingredient) <= NAME_LENGTH_MAX and not second_ingredient(text)


def unsized_measure(line: DraftLine, sizes: Mapping[str, Quantity]) -> str:
    try:
        read_measure(line.amount, ingredient=line.ingredient, sizes=sizes)
    except MeasureRefused as refused:
        return refused.unsized
    return ""


def _with_stated_size(line: DraftLine, text: str, sizes: Mapping[str, Quantity]) -> DraftLine:
    """Takes the size from `1 shot espresso (about 30 ml)`."""
    size = SIZE_BEHIND.search(text)
    is_shot = size and unsized_measure(line, sizes) == "shot"
    return replace(line, amount=size[1]) if size and is_shot else line
