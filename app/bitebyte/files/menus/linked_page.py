"""Writes a fetched page's recipes as text, which the drink editor reads like pasted text."""

from collections.abc import Iterator
from typing import Final

import msgspec

from bitebyte.domain.kernel.limits import DESCRIPTION_LENGTH_MAX, NAME_LENGTH_MAX
from bitebyte.domain.menu.product_details import PHOTO_CREDIT_LENGTH_MAX, SOURCE_LENGTH_MAX
from bitebyte.files.menus.draft import DraftPhoto, DraftRecipe
from bitebyte.files.menus.pasted_recipes import PASTED_LENGTH_MAX
from bitebyte.files.menus.recipe_yield import read_servings
from bitebyte.files.menus.web_page import declared_charset, recipes_in
from bitebyte.files.text.file_text import NotText, decode
from bitebyte.files.text.plain_text import plain_text
from bitebyte.measures.draft_line import DraftLine

RECIPES_MAX: Final = 20
"""More recipes than this would not fit a pasted text."""


class LinkedPage(msgspec.Struct, frozen=True):
    text: str
    photo: DraftPhoto | None
    """None also if the page has several recipes, since the host has yet to choose one."""


def read_linked_page(content: bytes, *, charset: str, source: str) -> LinkedPage | None:
    """Returns None if the page has no marked-up recipe with ingredients. `charset` is that of the
    HTTP response, and `source` is the page's address."""
    try:
        html = _decode(content, charset or declared_charset(content))
    except NotText:
        return None
    distinct: dict[tuple[DraftLine | str, ...], DraftRecipe] = {}
    for recipe in recipes_in(html):
        if recipe.lines and len(distinct) < RECIPES_MAX:
            distinct.setdefault(recipe.lines, recipe)
    if not distinct:
        return None
    first, *others = recipes = distinct.values()
    text = "\n\n".join("\n".join(_text_lines(recipe, source)) for recipe in recipes)
    if len(text) > PASTED_LENGTH_MAX:
        text = text[:PASTED_LENGTH_MAX].rpartition("\n")[0]
    if others or not first.photos:
        return LinkedPage(text, None)
    photo = first.photos[0]
    credit = plain_text(photo.credit, PHOTO_CREDIT_LENGTH_MAX)
    return LinkedPage(text, DraftPhoto(photo.address.replace("&amp;", "&"), credit))


def _decode(content: bytes, charset: str) -> str:
    if charset.lower() == "utf-8":  # As in a browser, a stray byte spoils only itself.
        return content.decode("utf-8-sig", "replace")
    return decode(content, encoding=None, usual="cp1252", declared=charset).text


def _text_lines(recipe: DraftRecipe, source: str) -> Iterator[str]:
    """Labels every part, so that the text reader has nothing to guess."""
    yield f"# {plain_text(recipe.name, NAME_LENGTH_MAX)}"
    if description := _one_line(recipe.description):
        yield f"Description: {description}"
    yield f"Source: {source[:SOURCE_LENGTH_MAX]}"
    if servings := _one_line(_stated_yield(recipe.servings)):
        yield f"Yield: {servings}"
    yield "\nIngredients:"
    for line in recipe.lines:
        if text := _one_line(line if isinstance(line, str) else f"{line.amount} {line.ingredient}"):
            yield f"- {text.removeprefix('- ')}"
    if method := plain_text(recipe.method, PASTED_LENGTH_MAX):
        yield f"\nMethod:\n{method}"


def _one_line(text: str) -> str:
    return " ".join(plain_text(text, DESCRIPTION_LENGTH_MAX).split())


def _stated_yield(texts: tuple[str, ...]) -> str:
    """Pages state a yield twice, as in `["4", "4 glasses"]`. Of `["1", "1 pitcher"]` or `["4",
    "4-6"]`, the unclear one is the truth, and makes the editor ask."""
    unclear = (text for text in texts if read_servings(text) is None)
    return next(unclear, texts[0] if texts else "")
