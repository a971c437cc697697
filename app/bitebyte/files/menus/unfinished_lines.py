"""Decides which unreadable recipe lines are kept as text, for the owner to finish."""

from collections.abc import Sequence

from bitebyte.domain.kernel.limits import DESCRIPTION_LENGTH_MAX, NAME_LENGTH_MAX
from bitebyte.domain.kernel.names import TextError, clean_text, fold
from bitebyte.domain.menu.menu_import import ImportProduct
from bitebyte.domain.menu.product_details import UnfinishedLine
from bitebyte.files.menus.recipe_lines import PendingLine


def as_written(line: PendingLine) -> UnfinishedLine | None:
    """Returns the line in the file's own words, or None if they are not valid text."""
    amount, name, text = (" ".join(part.split()) for part in line.wording)
    if 0 < len(text) <= NAME_LENGTH_MAX and text.startswith(f"{amount} ".lstrip()):
        name = text.removeprefix(amount)
    if amount and line.servings > 1:
        amount = f"{amount} ÷ {line.servings}"
    try:
        return UnfinishedLine(
            clean_text(amount, length_max=NAME_LENGTH_MAX, is_empty_allowed=True),
            clean_text(name, length_max=NAME_LENGTH_MAX),
            line.is_optional,
            line.is_garnish,
        )
    except TextError:
        return None


def unkeepable(recipe: Sequence[PendingLine], every: Sequence[PendingLine]) -> list[PendingLine]:
    """Returns the lost lines of a drink that cannot be kept. `every` includes those of its other
    sizes. A size is stored as its difference from `recipe`, which takes both amounts."""
    own = set(map(id, recipe))
    measured = {fold(line.ingredient) for line in every if id(line) not in own and not line.reason}
    kept = {as_written(line) for line in recipe if line.is_lost} - {None}
    return [
        line
        for line in every
        if line.is_lost and (as_written(line) not in kept or fold(line.ingredient) in measured)
    ]


def no_longer_measured(today: ImportProduct | None, recipe: Sequence[PendingLine]) -> list[str]:
    """Returns the ingredients that the drink takes from stock today, but `recipe` does not. A
    mistyped amount must not end their tracking unasked."""
    measured = {fold(line.ingredient) for line in recipe if not line.reason}
    names = (line.ingredient for line in (today.lines if today else ()))
    return [name for name in names if fold(name) not in measured]


def listed_names(lines: Sequence[PendingLine]) -> list[str]:
    """Returns the ingredients if most are free text without an amount, as on a printed menu."""
    bare_count = sum(line.is_free_text and not line.typed for line in lines)
    if 2 * bare_count <= len(lines):
        return []
    wordings = (line.wording for line in lines)
    return [" ".join(((amount and text) or name).split()) for amount, name, text in wordings]


def with_names(description: str, names: Sequence[str]) -> str:
    """Appends the names to a description, unless it has them already or they do not fit."""
    longer = f"{description}\n{', '.join(names)}".strip()
    is_left_out = (
        fold(", ".join(names)) in fold(description) or len(longer) > DESCRIPTION_LENGTH_MAX
    )
    return description if is_left_out else longer
