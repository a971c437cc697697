"""Guesses the role of each line of one recipe. The user can overrule every guess.

1. Each line gets the label that it stands under, such as `Method` or `Notes`.
2. The list of ingredients is found.
3. Every other line has the role of its label, or of its place above or below the list.
4. A step that measures a known food which the list lacks is an ingredient.
"""

from collections.abc import Iterator, Sequence
from typing import Final

from msgspec.structs import replace

from bitebyte.domain.kernel.names import fold
from bitebyte.domain.menu.product_details import WORDS_LENGTH_MAX
from bitebyte.files.menus.flag_columns import suggests_allergens
from bitebyte.files.menus.recipe_foods import ends_in_food, foods_in
from bitebyte.files.menus.text_lacking import Listed
from bitebyte.files.menus.text_lines import BOLD, TextLine, is_marked_name, names_part
from bitebyte.files.menus.text_list import repeats
from bitebyte.files.menus.text_sentences import measured_in, split_comment
from bitebyte.files.menus.text_titles import is_credit, name_in
from bitebyte.files.menus.text_words import (
    HEDGES,
    VERBS,
    Role,
    is_glass,
    is_sentence,
    is_tool,
    mentions,
)
from bitebyte.measures.ingredient_text import is_recipe_line, split_ingredient

_ONE_LINE: Final = frozenset({"name", "glass", "servings", "price", "source"})
_SHORT_STEP_WORDS_MAX: Final = 8
"""Above the list of a recipe that has a method, a longer sentence introduces the drink."""


def with_roles(title: TextLine | None, body: Sequence[TextLine]) -> list[TextLine]:
    """Returns the lines below a title. Never fails, and takes time linear in their number."""
    lines = list(_under_labels(title, body))
    listed = _find_list(lines)
    first = min(listed, default=len(lines))
    has_steps = any(line.under == "step" or line.look == "step" for line in lines[first:])
    last: Role = "name" if title else "ignored"
    may_describe = title is not None
    for at, line in enumerate(lines):
        if line.under == "elsewhere" or (line.label and not line.text):
            continue
        role = "ingredient" if at in listed else _labelled_role(line)
        if role is None and at < first:
            is_open = may_describe or (last, line.gap) == ("description", 0)
            role = _above_list(line, has_steps=has_steps, may_describe=is_open)
        last = role or _below_list(line, last)
        may_describe &= last != "description"
        lines[at] = replace(line, role=last)
    lines = _with_measuring_steps(lines)
    if title is None and any(line.role == "ingredient" for line in lines):
        above = (at for at in range(first) if lines[at].role in {"ignored", "description"})
        for at in [at for at in above if name_in(lines[at].text)][-1:]:
            lines[at] = replace(lines[at], role="name")
    return lines


def _under_labels(title: TextLine | None, body: Sequence[TextLine]) -> Iterator[TextLine]:
    level = title.level if title and title.level < BOLD else 0
    last_list = max((at for at, line in enumerate(body) if line.label == "ingredient"), default=-1)
    under, is_first, has_list = None, False, False
    for at, line in enumerate(body):
        is_heading = is_marked_name(line) and line.label is None and not is_credit(line.text)
        if is_heading and has_list and line.level <= level and not names_part(line):
            yield from (replace(other, under="elsewhere") for other in body[at:])
            return
        if line.label and not line.text:
            if line.label != "button" and not (line.label == "name" and has_list):
                under, is_first = line.label, True
            yield line
            continue
        is_above_amounts = at + 1 < len(body) and body[at + 1].look == "measured"
        is_equipment = under == "other" and line.marker
        if line.label == "servings" and (is_equipment or (has_list and is_above_amounts)):
            under = "other"  # Neither `- 2 glasses` nor the amounts for a batch are this recipe's.
            yield replace(line, label=under, under=under)
            continue
        is_title_again = title and fold(title.text) in fold(line.text)
        if line.look == "preparation" or (is_heading and not is_title_again):
            under, is_first = "preparation" if names_part(line) else "other", True
        elif under == "other" and line.look == "step" and line.marker.strip() == "1.":
            under = "step"  # The steps may follow an aside, such as the equipment.
        elif _ends_label(line, under, is_first=is_first, may_list=not has_list and at > last_list):
            under = "ingredient" if under in _ONE_LINE and 0 <= last_list < at else None
        has_list |= line.look == "measured" and under in {None, "ingredient"}
        yield replace(line, under=under)
        is_first = False


def _ends_label(line: TextLine, under: str | None, *, is_first: bool, may_list: bool) -> bool:
    if line.label is not None:
        return line.label not in {"other", "servings", "source"} and under != "ingredient"
    if under == "servings":  # Without a number, it was the button that scales a page's recipe.
        return not (is_first and any(map(str.isdecimal, line.text[:12])))
    if under in _ONE_LINE:
        return not is_first or line.look == "measured"
    if under in {"garnish", "description"}:
        is_apart = not line.marker and (line.gap > 0 or (under, line.look) == ("garnish", "prose"))
        return not is_first and (is_apart or line.look == "step" or is_recipe_line(line.text))
    return under == "other" and may_list and line.look == "measured" and is_recipe_line(line.text)


def _find_list(lines: Sequence[TextLine]) -> set[int]:
    """Returns the positions of the ingredients: the measured lines, and the names beside them."""
    free = [at for at, x in enumerate(lines) if x.under in {None, "ingredient"} and x.text]
    # A list in groups may have a syrup's amounts first, and the drink's own below `Cocktail`.
    own = [at for at in free if (lines[at - 1].label, lines[at - 1].text) == ("name", "")]
    free = [at for at in free if at >= max(own, default=0)]
    labelled = [at for at in free if lines[at].under == "ingredient"]
    if any(lines[at].look == "measured" for at in labelled):
        free = [at for at in free if at >= labelled[0]]
    elif not any(lines[at].look == "measured" for at in free):
        # Some pages list the amounts among the steps, without a label.
        steps = (at for at, line in enumerate(lines) if line.under == "step")
        free = sorted([*free, *(at for at in steps if lines[at].look == "measured")])
    listed: list[int] = []
    end = max((at for at in free if lines[at].look == "measured"), default=-1)
    has_method = False
    for at in free:
        line, above = lines[at], lines[listed[-1]] if listed else None
        if line.look == "measured":  # Among the steps, `Top with soda` is a step.
            is_item = not has_method or (line.text[0].isnumeric() and not is_sentence(line.text))
        else:
            follows = listed[-1:] == [at - 1]
            is_item = not has_method and _is_item(line, above, follows, is_inside=at < end)
        listed += [at] if is_item and not is_tool(line.text) else []
        is_step = line.look == "step" and not line.text.endswith(":")
        has_method = bool(listed) and not is_item and (has_method or is_step)
    return set(listed) - {listed[at] for at in repeats([lines[at].text for at in listed])}


def _is_item(line: TextLine, above: TextLine | None, follows: bool, *, is_inside: bool) -> bool:
    """Returns whether a line without an amount is an ingredient, like the one `above` it."""
    name = split_ingredient(split_comment(line.text)[0]).bare_name
    is_food, is_bulleted = ends_in_food(name), line.marker.strip() not in {"", "1."}
    is_alike = above is not None and follows and line.marker.strip() == above.marker.strip()
    is_name = not (is_sentence(name.lower()) or (line.text.endswith(".") and not is_food))
    is_long = line.look == "prose" and is_alike and is_name and (is_bulleted or is_food)
    is_other = mentions(name, VERBS) or is_glass(line.text) or is_credit(line.text)
    is_remark = line.text.endswith((":", "!")) or suggests_allergens(line.text)
    if not (line.look == "short" or is_long) or is_remark or (is_other and not is_food):
        return False
    if above is None:
        return is_food or is_bulleted or line.under == "ingredient"
    is_listed = is_bulleted or (line.gap <= above.gap and (line.under or foods_in(name)))
    is_beside_list = not is_bulleted and (is_inside or (follows and is_food))
    return bool(is_alike and is_listed) or is_beside_list


def _labelled_role(line: TextLine) -> Role | None:
    """Returns the role that a label or the line's own wording gives it, wherever it stands."""
    label = line.label or line.under
    is_source = is_credit(line.text) or (line.link and len(line.text.split()) < 8)
    is_note = label == "other" and line.look == "short"
    if line.look not in {"label", "measured", "step"} and is_source and not is_note:
        return "source"
    if label is None or label == "ingredient":
        return "glass" if line.look == "short" and is_glass(line.text) else None
    is_about_page = line.look == "other" and label not in _ONE_LINE
    if is_about_page or label in ("other", "button", "elsewhere"):
        return "ignored"
    is_paragraph = label == "garnish" and len(line.text) > WORDS_LENGTH_MAX
    return "step" if label == "preparation" or is_paragraph else label


def _above_list(line: TextLine, *, has_steps: bool, may_describe: bool) -> Role:
    is_introduction = has_steps and len(line.text.split()) > _SHORT_STEP_WORDS_MAX
    # `In a tall glass full of ice, build:`
    is_introduction &= not (line.marker or line.text.endswith(":"))
    if (line.look == "step" and not is_introduction) or (line.under and is_tool(line.text)):
        return "step"
    is_prose = line.look in {"prose", "step"} and not line.text.endswith(":")
    if is_prose and not has_steps and measured_in(line.text):
        return "step"
    is_prose &= not line.text[:1].isnumeric()
    return "description" if is_prose and may_describe and line.under is None else "ignored"


def _below_list(line: TextLine, last: Role) -> Role:
    is_step = line.look in {"step", "measured"} or mentions(line.text, VERBS) or is_tool(line.text)
    is_step |= last == "ingredient" and line.text.endswith((".", "。"))
    continues = last == "step" and (line.marker or not line.gap)
    return "step" if line.look != "other" and (is_step or continues) else "ignored"


def _with_measuring_steps(lines: list[TextLine]) -> list[TextLine]:
    """Beside a list, only a known food counts, and not in a suggestion or a syrup's recipe."""
    texts = [line.text for line in lines if line.role == "ingredient"]
    listed, result = Listed(texts), list(lines)
    for at, line in enumerate(lines):
        if line.role != "step" or line.under == "preparation":
            continue
        found = listed.pours_in(line.text)
        is_sure = not mentions(line.text, HEDGES) and all(map(foods_in, found))
        if found and (is_sure or not texts):
            result[at] = replace(line, role="ingredient", look="step")
    return result
