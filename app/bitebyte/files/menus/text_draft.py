"""Builds a recipe's draft from its lines and their roles, whoever chose them."""

import re
from collections import defaultdict
from collections.abc import Sequence
from typing import Final, NamedTuple

from msgspec.structs import replace

from bitebyte.domain.kernel.limits import DESCRIPTION_LENGTH_MAX, NAME_LENGTH_MAX, RECIPE_LINES_MAX
from bitebyte.domain.menu.product_details import SOURCE_LENGTH_MAX, WORDS_LENGTH_MAX
from bitebyte.files.menus.draft import DraftRecipe
from bitebyte.files.menus.flag_columns import suggests_allergens
from bitebyte.files.menus.garnish_text import garnish_in, unlisted_garnish
from bitebyte.files.menus.recipe_yield import read_servings
from bitebyte.files.menus.text_lacking import Listed
from bitebyte.files.menus.text_lines import TextLine, names_part
from bitebyte.files.menus.text_list import completed
from bitebyte.files.menus.text_sentences import measured_in, split_comment, yield_in
from bitebyte.files.menus.text_titles import name_in, read_title
from bitebyte.files.menus.text_words import Role, split_line
from bitebyte.measures.ingredient_text import is_placeholder, split_ingredient

_LIMITS: Final[dict[Role, tuple[int, int]]] = {
    "name": (1, NAME_LENGTH_MAX),
    "source": (3, SOURCE_LENGTH_MAX),
    "servings": (1, WORDS_LENGTH_MAX),
    "glass": (1, WORDS_LENGTH_MAX),
    "price": (1, WORDS_LENGTH_MAX),
    "description": (DESCRIPTION_LENGTH_MAX, DESCRIPTION_LENGTH_MAX),
    "garnish": (WORDS_LENGTH_MAX, WORDS_LENGTH_MAX),
}
"""The most lines and characters that each field takes."""
_QUOTED_LINK: Final = re.compile(r'^[a-z_]+: "?(https?://[^\s"]+)"?$')
"""Matches a link under any key of front matter."""


class BuiltRecipe(NamedTuple):
    draft: DraftRecipe
    lines: list[TextLine]
    """A line for which its field had no room is now ignored."""
    comments: list[tuple[int, str]]
    """The sentences that followed an ingredient on its line, by line number."""


def build_recipe(lines: Sequence[TextLine]) -> BuiltRecipe:
    ingredients, comments = _ingredients(lines)
    fields, lines = _Fields(ingredients), list(lines)
    for at in sorted(range(len(lines)), key=lambda at: _precedence(lines[at])):
        if lines[at].role in _LIMITS and not fields.put_line(lines[at]):
            lines[at] = replace(lines[at], role="ignored", is_stated=False)
    steps = sorted(filter(_is_step, lines), key=lambda line: line.under == "preparation")
    method = [line.text for line in steps if not fields.take_garnish(line)]
    own = (line for line in lines if line.under not in {"other", "preparation", "elsewhere"})
    told = (x for x in own if x.role != "ignored" or (x.look == "prose" and not x.is_stated))
    yields = (yield_in(line.text) for line in told if not line.text.endswith(":"))
    parts = (x for x in steps if x.look == "preparation" or (x.level and names_part(x)))
    allergens = [x for x in lines if ":" in x.text and suggests_allergens(x.text.partition(":")[0])]
    labels = (x for x in lines if not x.text and x.label not in {None, "other", "button"})
    used = (*(line for line in lines if line.role != "ignored"), *labels, *allergens)
    texts = fields.texts
    draft = DraftRecipe(
        name="".join(texts["name"]),
        lines=tuple(ingredients),
        description=" ".join(texts["description"]),
        garnish="; ".join(texts["garnish"]),
        glass="".join(texts["glass"]),
        method="\n".join(method),
        source="; ".join(texts["source"]),
        servings=tuple(texts["servings"] or filter(None, yields))[:1],
        price="".join(texts["price"]),
        is_written_out=True,
        allergen_keys=tuple(line.text for line in allergens),
        unread_keys=tuple(line.text.rstrip(":") for line in parts),
        rows=tuple(sorted({number for line in used for number in line.numbers})),
    )
    return BuiltRecipe(draft, lines, comments)


def _precedence(line: TextLine) -> tuple[bool, ...]:
    """The user's choice fills a field first, then the title, and `Serves 8` before `1 jug`."""
    is_unclear = line.role == "servings" and read_servings(line.text) is None
    return not line.is_stated, line.role != "name", is_unclear


def _is_step(line: TextLine) -> bool:
    """A sentence that gives ingredients, such as `Pour in 2 oz gin`, stays in the method."""
    return line.role == "step" or (line.role == "ingredient" and line.look == "step")


def _ingredients(lines: Sequence[TextLine]) -> tuple[list[str], list[tuple[int, str]]]:
    items = [line for line in lines if line.role == "ingredient"]
    split = {x: split_comment(x.text) for x in items if x.look != "step"}
    listed = Listed([text for text, _ in split.values()])
    texts: list[str] = []
    for line in items:
        if line in split:
            texts.append(split[line][0])
            continue
        text = line.text
        found = listed.named_in(text) or [text] if line.is_stated else listed.pours_in(text)
        texts += found
        listed.lines += found
    steps = [line.text for line in lines if _is_step(line) and line.under != "preparation"]
    stated = [text for step in steps for text in measured_in(step)]
    texts = [text for text in texts if not is_placeholder(text)]
    comments = [(line.numbers[0], comment) for line, (_, comment) in split.items() if comment]
    return completed(texts, "\n".join(steps), stated), comments


class _Fields:
    """Collects the texts of the fields in `_LIMITS`."""

    def __init__(self, ingredients: Sequence[str]) -> None:
        self.texts = defaultdict[Role, list[str]](list)
        self._ingredients = ingredients[:RECIPE_LINES_MAX]
        self._lists_garnish = any(split_ingredient(x).is_garnish for x in self._ingredients)

    def put_line(self, line: TextLine) -> bool:
        """Returns whether the line's field has room for it."""
        text = line.text
        if line.role == "name":
            is_title = line.label or line.level or line.look == "short"
            title = read_title(text if is_title else name_in(text) or text)
            if not self._put("name", title.name):
                return False
            self._put("source", title.credit or line.link)
            self._put("servings", title.servings)
            self._put("price", title.price)
            return True
        if line.role == "source":
            text = _QUOTED_LINK.sub(r"\1", text if line.link in text else f"{text} {line.link}")
        if line.role == "garnish":
            # Eight mint leaves in the list are not also the garnish, but one cherry is.
            single = [x for x in self._ingredients if split_line(x).amount in {"", "1"}]
            garnish, is_all = garnish_in(text)
            text = unlisted_garnish(garnish if is_all else text.rstrip("."), single)
        return self._put(line.role, text.strip())

    def take_garnish(self, step: TextLine) -> bool:
        """Takes the garnish that a step names, if there is no other. Returns whether that is all of
        the step."""
        if step.under == "preparation" or self.texts["garnish"] or self._lists_garnish:
            return False
        garnish, is_all = garnish_in(step.text)
        unlisted = unlisted_garnish(garnish, self._ingredients)
        return self._put("garnish", unlisted) and is_all and unlisted == garnish

    def _put(self, role: Role, text: str) -> bool:
        texts, (count_max, length_max) = self.texts[role], _LIMITS[role]
        if is_placeholder(text) or texts[-1:] == [text]:
            return True
        if len(texts) >= count_max or len("; ".join([*texts, text])) > length_max:
            return False
        texts.append(text)
        return True
