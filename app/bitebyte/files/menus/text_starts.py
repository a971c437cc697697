"""Finds where each recipe of a text starts. A recipe is a list of ingredients with a name above."""

from typing import Final

from bitebyte.files.menus.recipe_foods import ends_in_food, is_classic_drink
from bitebyte.files.menus.text_lines import BOLD, TextLine, is_marked_name, names_part
from bitebyte.files.menus.text_titles import is_credit, read_title
from bitebyte.files.menus.text_words import (
    DRINK_WORDS,
    SECTIONS,
    VERBS,
    ends_with,
    is_capitalised,
    is_glass,
    is_tool,
    mentions,
    starts_with,
)

PLAIN: Final = BOLD + 1
"""The level of a name without markup, below every heading."""


def find_starts(lines: list[TextLine]) -> dict[int, bool]:
    """Returns the position at which each recipe starts, and whether that line is its name."""
    starts: dict[int, bool] = {}
    title: TextLine | None = None
    last, is_aside = -1, False  # `last` is the end of the previous list.
    for at, line in enumerate(lines):
        is_aside |= line.look == "preparation" or (line.label == "other" and not line.text)
        is_item = line.look == "short" and line.marker.strip() not in {"", "1."}
        is_listed = line.look == "measured" or (is_item and ends_in_food(line.text))
        if not (is_listed or line.label == "ingredient") or is_tool(line.text):
            continue
        between = [n for n in range(last + 1, at) if _may_name(lines[n], title)]
        name = _name_among(lines, between, last, at)
        level = title.level or PLAIN if title else PLAIN
        if name is not None and lines[name].level > level and names_part(lines[name]):
            name, is_aside = None, True
        is_aside = is_aside and name is None and line.label != "ingredient"
        is_apart = line.label or (line.text[:1].isnumeric() and line.gap and line.marker != "1.")
        is_after_steps = any(other.look == "step" for other in lines[last + 1 : at])
        if name is not None:
            starts[name], title = True, lines[name]
        elif last < 0:
            starts[0] = False
        elif is_apart and is_after_steps and not (is_aside or lines[at - 1].text.endswith(":")):
            starts[at] = False  # Another list must not be added to the first.
        last = at
    return starts or {0: lines[0].look == "short" or is_marked_name(lines[0])} if lines else {}


def _name_among(lines: list[TextLine], between: list[int], last: int, at: int) -> int | None:
    """Finds a name after the previous list, which ends at `last`, and before the list at `at`."""
    if last >= 0 and lines[last].label == "ingredient":
        return None
    plain = [n for n in between if _is_plain_name(lines, n, last, at)]
    marked = [n for n in between if is_marked_name(lines[n])]
    # A credit or a subtitle below the name is often in italics or in a smaller heading.
    first = min(marked + plain, default=0)
    subtitles = {n for n in marked if lines[n].is_italic or is_credit(lines[n].text)} - {first}
    marked = [n for n in marked if n not in subtitles]
    if marked:
        # Other headings may stand between the name and `## Ingredients`.
        name = ([n for n in marked if lines[n].level < lines[at].level] or marked)[-1]
        plain = [n for n in plain if n > name and ends_with(lines[name].text, SECTIONS)] or [name]
    ranks = {n: _rank(lines[n].text) for n in plain}
    top = max(ranks.values(), default=())
    return max((n for n in plain if ranks[n] == top != ranks.get(n - 1)), default=None)


def _rank(text: str) -> tuple[bool, ...]:
    """In order, a title is no credit or section; is called a recipe or has a word such as `Sour`;
    has capitals; and is no ingredient. Among equals, it is the first of the last group of lines."""
    name = read_title(text).name
    is_other = is_credit(name) or ends_with(name, SECTIONS)
    is_drink = is_capitalised(name) and (name != text or mentions(name, DRINK_WORDS))
    is_food = ends_in_food(name)
    return not is_other, is_drink, is_capitalised(name) and not is_food, not is_food


def _is_plain_name(lines: list[TextLine], n: int, last: int, at: int) -> bool:
    line, text, above = lines[n], lines[n].text, lines[max(n - 1, 0)]
    if above.label and not above.text and above.label != "button":
        return above.label == "name" and line.look == "short"
    is_pun = line.look == "step" and " " in text and text.istitle() and not text.endswith(".")
    if line.look != "short" and not (is_pun and (line.gap or not n)):
        return False
    if line.marker and line.marker in {lines[at].marker, lines[last].marker if last >= 0 else ""}:
        return not n and ends_with(text, DRINK_WORDS)
    is_list_below = at + 1 < len(lines) and lines[at + 1].look == "measured"
    if last >= 0 and is_list_below and n + 1 == at and _begins_next_drink(line, above):
        return True
    # Some pages leave a blank line after every line, so only a wider gap sets a name apart.
    if last < 0 or (line.gap > min(lines[last].gap, lines[at].gap) and lines[at].gap <= line.gap):
        return (
            last < 0 or not is_glass(text) or (is_list_below and n + 1 == at and not lines[at].gap)
        )
    is_set_off = line.marker != lines[at].marker or lines[at].label or line.gap > lines[last].gap
    is_title = is_list_below and is_capitalised(text) and lines[n - 2].look != "short"
    return bool(is_set_off or is_title) and not (ends_in_food(text) or is_glass(text))


def _begins_next_drink(line: TextLine, above: TextLine) -> bool:
    """Detects a name that looks like an ingredient, such as `Gin and Tonic`, between two lists. It
    is a classic's, or follows the end of a method."""
    is_after_method = above.look == "step" and above.text.endswith((".", "。"))
    is_title = " " in line.text and is_capitalised(line.text) and not line.text.islower()
    is_name = not (is_glass(line.text) or names_part(line)) and (
        is_title or not ends_in_food(line.text)
    )
    # A single word, such as `Lemonade`, may be the ingredient.
    return (is_after_method and is_name) or (" " in line.text and is_classic_drink(line.text))


def _may_name(line: TextLine, previous: TextLine | None) -> bool:
    """A numbered line, or one that ends in a colon, is a step. It is a name only if it has a
    title's capitals and is the first, has a word such as `Sour`, or is like the name before."""
    style = (line.marker.strip() == "1.", line.text.endswith(":"))
    if not any(style) or line.label == "name":
        return True
    if starts_with(line.text, VERBS) or is_tool(line.text.rstrip(":")) or all(style):
        return False
    if previous is None or mentions(line.text, DRINK_WORDS):
        return is_capitalised(line.text)
    is_alike = style == (previous.marker.strip() == "1.", previous.text.endswith(":"))
    return is_alike and line.level == previous.level and is_capitalised(line.text)
