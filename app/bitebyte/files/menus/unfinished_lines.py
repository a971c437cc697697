"""Decides which unreadable recipe lines are kept as text, for the owner to finish."""

from collections.abc import Sequence

from bitebyte.domain.kernel.limits import DESCRIPTION_LENGTH_MAX, NAME_LENGTH_MAX
from bitebyte.domain.kernel.names import TextError, clean_text, fold
from bitebyte.domain.menu.menu_import import ImportProduct
from bitebyte.domain.menu.product_details import UnfinishedLine
from bitebyte.files.menus.recipe_lines import is_never_stocked
from bitebyte.files.menus.resolve import ResolvedLine
from bitebyte.measures.ingredient_text import is_placeholder


def is_lost(line: ResolvedLine) -> bool:
    """Returns whether the recipe lacks this line. Ice and water need no amount."""
    has_no_amount = is_placeholder(line.draft.typed)
    if not line.question or (has_no_amount and is_placeholder(line.ingredient)):
        return False
    return not ((line.draft.text or has_no_amount) and is_never_stocked(line.ingredient))


def as_written(line: ResolvedLine) -> UnfinishedLine | None:
    """Returns the line in the file's own words, or None if they are not valid text."""
    draft = line.draft
    amount, name, text = (" ".join(x.split()) for x in (draft.typed, draft.ingredient, draft.text))
    if 0 < len(text) <= NAME_LENGTH_MAX and text.startswith(f"{amount} ".lstrip()):
        name = text.removeprefix(amount)
    if amount and draft.servings > 1:
        amount = f"{amount} ÷ {draft.servings}"
    try:
        return UnfinishedLine(
            clean_text(amount, length_max=NAME_LENGTH_MAX, is_empty_allowed=True),
            clean_text(name, length_max=NAME_LENGTH_MAX),
            line.is_optional,
            line.is_garnish,
            draft.needs,
        )
    except TextError:
        return None


def unkeepable(recipe: Sequence[ResolvedLine], every: Sequence[ResolvedLine]) -> list[ResolvedLine]:
    """Returns the lost lines of a drink that cannot be kept. `every` includes those of its other
    sizes. A size is stored as its difference from `recipe`, which takes both amounts."""
    own = set(map(id, recipe))
    measured = {
        fold(line.ingredient) for line in every if id(line) not in own and not line.question
    }
    kept = {as_written(line) for line in recipe if is_lost(line)} - {None}
    return [
        line
        for line in every
        if is_lost(line) and (as_written(line) not in kept or fold(line.ingredient) in measured)
    ]


def no_longer_measured(today: ImportProduct | None, recipe: Sequence[ResolvedLine]) -> list[str]:
    """Returns the ingredients that the drink takes from stock today, but `recipe` does not. A
    mistyped amount must not end their tracking unasked."""
    measured = {fold(line.ingredient) for line in recipe if not line.question}
    names = (line.ingredient for line in (today.lines if today else ()))
    return [name for name in names if fold(name) not in measured]


def listed_names(lines: Sequence[ResolvedLine]) -> list[str]:
    """Returns the ingredients if most are free text without an amount, as on a printed menu."""
    bare_count = sum(bool(line.draft.text) and not line.draft.typed for line in lines)
    if 2 * bare_count <= len(lines):
        return []
    drafts = (line.draft for line in lines)
    return [" ".join(((line.typed and line.text) or line.ingredient).split()) for line in drafts]


def with_names(description: str, names: Sequence[str]) -> str:
    """Appends the names to a description, unless it has them already or they do not fit."""
    longer = f"{description}\n{', '.join(names)}".strip()
    is_left_out = (
        fold(", ".join(names)) in fold(description) or len(longer) > DESCRIPTION_LENGTH_MAX
    )
    return description if is_left_out else longer
