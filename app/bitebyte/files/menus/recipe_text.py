"""Reads recipes in plain text or Markdown, as people copy them from pages, messages and notes.

1. `text_lines` strips the markup, and says what each line looks like.
2. `text_starts` and `text_roles` guess each line's role from the text alone, so that a correction
   changes no other line's.
3. The user's roles replace the guesses.
4. `text_draft` builds each recipe from its lines and their roles.
"""

from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise
from types import MappingProxyType
from typing import Final, get_args

import msgspec
from msgspec.structs import replace

from bitebyte.domain.kernel.limits import NAME_LENGTH_MAX
from bitebyte.domain.kernel.names import fold
from bitebyte.files.menus.draft import DraftRecipe
from bitebyte.files.menus.front_matter import FrontMatter, read_front_matter
from bitebyte.files.menus.remarks import remarks_in
from bitebyte.files.menus.text_draft import BuiltRecipe, build_recipe
from bitebyte.files.menus.text_lines import TextLine, numbered_lines, read_lines
from bitebyte.files.menus.text_remarks import remarks_by_recipe
from bitebyte.files.menus.text_roles import with_roles
from bitebyte.files.menus.text_sections import find_versions, headings_above
from bitebyte.files.menus.text_starts import find_starts
from bitebyte.files.menus.text_words import ELSEWHERE, Role, is_sentence
from bitebyte.files.tables.headers import words_of

NO_ROLES: Final[Mapping[int, Role]] = MappingProxyType({})

_ROLES: Final[dict[str, Role]] = {f" <!-- {role} -->": role for role in get_args(Role)}
"""A file states a line's role in a Markdown comment at its end."""


class RecipeText(msgspec.Struct, frozen=True, gc=False):
    """Every non-empty line is in one place: a recipe's `rows`, the headings, or the unplaced."""

    written: dict[int, str]
    """Every non-empty line by its 1-based number."""
    recipes: tuple[DraftRecipe, ...]
    """Their lines are free text. A recipe's name is empty if the text has none."""
    lines: tuple[Sequence[TextLine], ...]
    """Each recipe's part of the text, with the roles. A last item has the lines of no recipe."""
    headings: tuple[int, ...]
    """The lines that name a section or are only markup."""
    unplaced: tuple[int, ...]
    remarks: frozenset[int]
    """The unplaced lines that cannot be a drink or an ingredient, such as sentences and links."""
    comments: tuple[tuple[int, str], ...]
    """The sentences that followed an ingredient on its line, by line number."""


def read_recipe_text(text: str, roles: Mapping[int, Role] = NO_ROLES) -> RecipeText:
    """Reads any text without failing, in time linear in its length, which the caller must bound.
    `roles` are the user's, by line number."""
    written, marked = _without_marks(numbered_lines(text))
    front = read_front_matter(written)
    every = read_lines(written, front)
    lines = [line for line in every if line.look != "markup"]
    named = find_starts(lines)
    above, headings = headings_above(lines, named)
    lines = _with_guessed_roles(lines, named, headings)
    lines = _with_stated_roles(lines, {**marked, **roles}, written)
    if (corrected := _corrected_starts(lines, named)) != named:
        named = corrected
        above, headings = headings_above(lines, named)
    built, starts, strays = dict[int, BuiltRecipe](), sorted(named), list[TextLine]()
    for start, (first, end) in zip(starts, pairwise([0, *starts[1:], len(lines)]), strict=False):
        recipe = build_recipe(lines[first:end])
        lines[first:end] = recipe.lines
        if recipe.draft.name or recipe.draft.lines or recipe.draft.method:
            built[start] = recipe
        else:
            strays += recipe.lines
    # A key alone on its line, such as `alcohol:` above a list of spirits, states nothing.
    keys = {x.key.line for x in front.fields if all(v.line > x.key.line for v in x.values)}
    others = (x.key.text for x in front.fields if words_of(x.key.text) in ELSEWHERE)
    details = front.numbers(("tags", "allergens", *others)) | keys
    names = {at: recipe.draft.name for at, recipe in built.items()}
    asides = remarks_by_recipe(lines, written, names, above, skipped=details)
    drafts = {
        at: replace(draft, remarks=(*asides[at], *remarks_in("\n".join(x for _, x in comments))))
        for at, (draft, _, comments) in built.items()
    }
    recipes = _with_front_matter(list(_under_headings(lines, drafts, above)), front, written)
    placed = {number for recipe in recipes for number in recipe.rows}
    structure = [*(lines[at] for at in headings), *(x for x in every if x.look == "markup")]
    heading_numbers = {number for line in structure for number in line.numbers} - placed
    unplaced = written.keys() - placed - heading_numbers
    items = (x for x in lines if x.look in {"short", "measured"} and x.text[-1] != ":")
    return RecipeText(
        written,
        tuple(recipes),
        (*(recipe.lines for recipe in built.values()), strays),
        tuple(sorted(heading_numbers)),
        tuple(sorted(unplaced)),
        frozenset(unplaced.difference(*(x.numbers for x in items if not x.is_stated))),
        tuple(comment for recipe in built.values() for comment in recipe.comments),
    )


def _without_marks(written: dict[int, str]) -> tuple[dict[int, str], dict[int, Role]]:
    marks = {n: mark for n, text in written.items() for mark in _ROLES if text.endswith(mark)}
    texts = {n: text.removesuffix(marks.get(n, "")) for n, text in written.items()}
    return {n: text for n, text in texts.items() if text.strip()}, {
        n: _ROLES[x] for n, x in marks.items()
    }


def _with_guessed_roles(
    lines: list[TextLine], named: Mapping[int, bool], headings: set[int]
) -> list[TextLine]:
    result = list(lines)
    for start, end in pairwise([*named, len(lines)]):
        title = lines[start] if named[start] else None
        body = [at for at in range(start + named[start], end) if at not in headings]
        if title:
            result[start] = replace(title, role="name")
        for at, line in zip(body, with_roles(title, [lines[n] for n in body]), strict=True):
            result[at] = line
    return result


def _with_stated_roles(
    lines: list[TextLine], roles: Mapping[int, Role], written: Mapping[int, str]
) -> list[TextLine]:
    """A written line that holds a whole recipe keeps its name and steps as an ingredient. A bare
    label has no text, unless the user takes it for the name."""
    listing = {line.numbers for line in lines if line.role == "ingredient"}
    result = list(lines)
    for at, line in enumerate(lines):
        role = next((roles[number] for number in line.numbers if number in roles), None)
        text = line.text or (written[line.numbers[0]].strip("#*_: ") if role == "name" else "")
        is_part = role == "ingredient" and line.numbers in listing and line.role in {"name", "step"}
        if role and text and not is_part:
            is_step = role == "ingredient" and line.look == "prose" and is_sentence(text)
            look = "step" if is_step else line.look
            result[at] = replace(line, text=text, role=role, look=look, is_stated=True, under=None)
    return result


def _corrected_starts(lines: Sequence[TextLine], guessed: Mapping[int, bool]) -> dict[int, bool]:
    """A recipe whose first line the user gave another role joins the one above. A name that the
    user chose starts a recipe if it stands between ingredients, and otherwise renames its own."""
    starts = [at for at in guessed if not lines[at].is_stated or lines[at].role == "name"]
    starts = sorted({*starts, *list(guessed)[:1]})
    named: dict[int, bool] = {}
    for start, end in pairwise([*starts, len(lines)]):
        listed = [at for at in range(start, end) if lines[at].role == "ingredient"]
        named[start] = guessed[start] and lines[start].role == "name"
        between = range(listed[0], listed[-1]) if listed else ()
        named |= {at: True for at in between if lines[at].is_stated and lines[at].role == "name"}
    return named


def _under_headings(
    lines: list[TextLine], drafts: dict[int, DraftRecipe], above: dict[int, list[int]]
) -> Iterator[DraftRecipe]:
    """Gives each recipe its section, and its drink's name if it is one of that drink's versions."""
    versions = find_versions(lines, {at: x.name for at, x in drafts.items()}, above)
    drinks = dict(drafts)
    for at, draft in drafts.items():
        headings, version = above[at], draft
        if at in versions:
            *headings, parent = headings
            if parent not in drinks:
                body = with_roles(lines[parent], lines[parent + 1 : at])
                drinks[parent] = build_recipe([replace(lines[parent], role="name"), *body]).draft
            version = _as_version(draft, drinks[parent])
        names = [
            lines[n].text.rstrip(":") for n in headings if n not in drafts and not lines[n].label
        ]
        section = "".join(name for name in names[-1:] if fold(name) != fold(version.name))
        yield replace(version, section=section)


def _as_version(draft: DraftRecipe, drink: DraftRecipe) -> DraftRecipe:
    name = f"{drink.name} ({draft.name})"
    is_own_name = fold(drink.name) in fold(draft.name) or len(name) > NAME_LENGTH_MAX
    return replace(
        draft,
        name=draft.name if is_own_name else name,
        source=draft.source or drink.source,
        description=draft.description or drink.description,
    )


def _with_front_matter(
    recipes: list[DraftRecipe], front: FrontMatter, written: dict[int, str]
) -> list[DraftRecipe]:
    """Gives every recipe the tags and allergens. One ABV cannot be that of several recipes, so for
    them it stays a remark."""
    tags, allergens = front.texts("tags"), front.texts("allergens")
    recipes = [replace(recipe, tags=tags, allergens=allergens) for recipe in recipes]
    drinks = [at for at, recipe in enumerate(recipes) if recipe.lines]
    if drinks:
        abv = ",".join(front.texts("abv")) if len(drinks) == 1 else ""
        first, rows = recipes[drinks[0]], front.numbers(("tags", "allergens"))
        rows |= front.numbers(("abv",)) if abv else set[int]()
        rows = (rows & written.keys()).difference(*(recipe.rows for recipe in recipes))
        # The first row identifies the drink, so it stays that of its name.
        recipes[drinks[0]] = replace(first, abv=abv, rows=(*first.rows, *sorted(rows)))
    return recipes
