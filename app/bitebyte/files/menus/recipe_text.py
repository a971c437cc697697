"""Reads recipes in plain text or Markdown, as people copy them from pages, messages and notes.

A recipe is a list of ingredients with the nearest name above it. Every non-empty line ends in one
place: a recipe, the headings, or the unplaced lines. A line that fits no field is never forced in.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Final

import msgspec
from msgspec.structs import replace

from bitebyte.domain.kernel.limits import (
    DESCRIPTION_LENGTH_MAX,
    NAME_LENGTH_MAX,
    RECIPE_LINES_MAX,
    SECTION_LENGTH_MAX,
)
from bitebyte.domain.kernel.names import fold
from bitebyte.domain.menu.product_details import METHOD_LENGTH_MAX, WORDS_LENGTH_MAX
from bitebyte.files.measures.ingredient_text import is_placeholder, split_ingredient
from bitebyte.files.menus.external_recipes import ForeignRecipe
from bitebyte.files.menus.flag_columns import suggests_allergens
from bitebyte.files.menus.garnish_text import garnish_in
from bitebyte.files.menus.recipe_lines import is_never_stocked
from bitebyte.files.menus.text_lines import (
    BOLD,
    TextLine,
    numbered_lines,
    read_lines,
    split_price,
    split_yield,
)
from bitebyte.files.menus.text_words import (
    FOR_THE,
    GLASSES,
    PREPARATIONS,
    SECTIONS,
    VERBS,
    Label,
    ends_with,
    mentions,
    names_food,
)
from bitebyte.files.tables.headers import words_of

_LENGTHS_MAX: Final[dict[Label, int]] = {
    "name": NAME_LENGTH_MAX,
    "description": DESCRIPTION_LENGTH_MAX,
    "method": METHOD_LENGTH_MAX,
    "garnish": WORDS_LENGTH_MAX,
    "glass": WORDS_LENGTH_MAX,
    "servings": WORDS_LENGTH_MAX,
    "price": WORDS_LENGTH_MAX,
}
_SINGLE: Final[frozenset[Label]] = frozenset({"name", "glass", "servings", "price"})
_NAME_WORDS_MAX: Final = 3
"""A longer first line that ends in a full stop is a sentence."""
_PLAIN: Final = BOLD + 1
"""The level of a name without markup, below every heading."""


class RecipeText(msgspec.Struct, frozen=True, gc=False):
    written: dict[int, str]
    """Every non-empty line by its 1-based number."""
    recipes: tuple[ForeignRecipe, ...]
    """Their lines are free text. A recipe's name is empty if the text has none."""
    headings: tuple[int, ...]
    """The lines that name a section or are only markup."""
    unplaced: tuple[int, ...]
    remarks: frozenset[int]
    """The unplaced lines that cannot be a drink or an ingredient, such as sentences and links."""


def read_recipe_text(text: str) -> RecipeText:
    """Reads any text without failing, in time linear in its length, which the caller must bound."""
    written = numbered_lines(text)
    every = read_lines(written)
    lines = [line for line in every if line.look != "markup"]
    starts = list(_starts(lines))
    sections, headings = _sections(lines, starts)
    recipes: list[ForeignRecipe] = []
    for start, end in zip(starts, [*starts[1:], None], strict=False):
        draft = _Draft(lines[start.at] if start.is_named else None)
        body = range(start.at + start.is_named, end.at if end else len(lines))
        draft.read([lines[at] for at in body if at not in headings])
        if draft.numbers:
            recipes.append(draft.finish(sections[start.at]))
    placed = {number for recipe in recipes for number in recipe.rows}
    structure = [*(lines[at] for at in headings), *(one for one in every if one.look == "markup")]
    heading_numbers = {number for line in structure for number in line.numbers} - placed
    unplaced = written.keys() - placed - heading_numbers
    items = (line for line in lines if line.look in {"short", "measured"} and line.text[-1] != ":")
    remarks = frozenset(unplaced.difference(*(line.numbers for line in items)))
    return RecipeText(
        written, tuple(recipes), tuple(sorted(heading_numbers)), tuple(sorted(unplaced)), remarks
    )


# Where each recipe starts ------------------------------------------------------------------------


class _Start(msgspec.Struct, frozen=True, gc=False):
    at: int
    is_named: bool


def _starts(lines: list[TextLine]) -> Iterator[_Start]:
    """Yields the position of each recipe's name, or of its first line if it has none."""
    last = -1  # The last line of the previous list.
    is_aside, level = False, _PLAIN
    for at, line in enumerate(lines):
        is_aside |= line.look == "preparation" or (line.label == "other" and not line.text)
        if not _is_listed(line):
            continue
        name = _name_above(lines, last, at)
        if name is not None and lines[name].level > level and _names_part(lines[name]):
            name, is_aside = None, True
        between = lines[last + 1 : at]
        is_aside = is_aside and name is None and line.label != "lines"
        if name is not None:
            name -= name > last + 1 and lines[name - 1].text == lines[name].text  # A caption.
            level = lines[name].level or _PLAIN
            yield _Start(name, is_named=True)
        elif last < 0:
            is_sentence = lines[0].look == "prose" and len(lines[0].text.split()) > _NAME_WORDS_MAX
            is_named = lines[0].look == "prose" and lines[0].text.endswith(".") and not is_sentence
            yield _Start(0, is_named)
        elif not is_aside and _is_another_list(line, between):
            yield _Start(at, is_named=False)
        last = at
    if last < 0 and lines:
        name = _name_above(lines, last, min(len(lines), 1))
        yield _Start(name or 0, is_named=name is not None)


def _names_part(line: TextLine) -> bool:
    """Detects `For the syrup` and `Foam`, whose ingredients are not the drink's own."""
    return line.look == "preparation" or ends_with(line.text, PREPARATIONS)


def _is_listed(line: TextLine) -> bool:
    if line.look == "short" and line.marker.strip() not in {"", "1."} and not line.level:
        return names_food(line.text)
    return line.look == "measured" or line.label == "lines"


def _is_another_list(line: TextLine, between: Sequence[TextLine]) -> bool:
    """Detects a second recipe without a name, whose lines must not be added to the first."""
    if not any(other.look == "step" for other in between):
        return False
    is_measured = line.look == "measured" and line.text[:1].isnumeric()
    return line.label == "lines" or (is_measured and line.gap > 0 and line.marker != "1.")


def _name_above(lines: list[TextLine], last: int, at: int) -> int | None:
    """Finds a recipe's name after the previous list, which ends at `last`, and before `at`."""
    if last >= 0 and lines[last].label == "lines":
        return None
    between = range(last + 1, at)
    marked = [n for n in between if _is_marked_name(lines[n])]
    if marked:
        # Other headings may stand between the name and `## Ingredients`.
        level = lines[at].level if at < len(lines) else 0
        name = ([n for n in marked if lines[n].level < level] or marked)[-1]
        plain = [n for n in range(name + 1, at) if _is_plain_name(lines, n, last, at)]
        is_section = ends_with(lines[name].text, SECTIONS)
        return plain[-1] if plain and is_section else name
    plain = [n for n in between if _is_plain_name(lines, n, last, at)]
    likely = [n for n in plain if _is_capitalised(lines[n].text) and not names_food(lines[n].text)]
    likely = [n for n in likely if not _is_glass(lines[n].text)]
    paragraphs = [n for n in plain if lines[n].gap]
    return (likely or paragraphs or plain[:1] or [None])[-1]


def _is_marked_name(line: TextLine) -> bool:
    if line.label == "name":
        return bool(line.text)
    is_ingredient = line.level == BOLD and line.marker and names_food(line.text)
    return bool(line.level) and line.look == "short" and not is_ingredient


def _is_plain_name(lines: list[TextLine], n: int, last: int, at: int) -> bool:
    line, text = lines[n], lines[n].text
    above = lines[n - 1] if n else None
    if above and above.look == "label" and not above.text and above.label != "button":
        return above.label == "name" and line.look == "short"
    is_pun = line.look == "step" and " " in text and text.istitle() and not text.endswith(".")
    if line.look != "short" and not (is_pun and (line.gap or not n)):
        return False
    if line.marker and at < len(lines) and line.marker == lines[at].marker:
        return False
    if last < 0:
        return True
    if line.marker and line.marker == lines[last].marker:
        return False
    # Some pages leave a blank line after every line, so only a wider gap sets a name apart.
    spacing = min(lines[last].gap, lines[at].gap)
    if line.gap > spacing and (lines[at].gap <= line.gap or not names_food(text)):
        return not _is_glass(text)
    is_set_off = line.marker != lines[at].marker or lines[at].label == "lines"
    is_list_below = at + 1 < len(lines) and lines[at + 1].look == "measured"
    is_after_list = n > last + 1 or (last > 0 and lines[last - 1].look == "measured")
    is_unlike_line = not (names_food(text) or _is_glass(text))
    return (is_unlike_line or (is_set_off and n == at - 1)) and (
        is_set_off or (is_list_below and is_after_list and _is_capitalised(text))
    )


def _is_capitalised(text: str) -> bool:
    return not any(word[0].islower() for word in text.split() if len(word) > 3)


def _is_glass(text: str) -> bool:
    """Detects `Coupe` and `Rocks glass`. Drinks are named after a highball or a flute too."""
    is_other = text.istitle() or mentions(text, FOR_THE)  # `Salt for the glass`
    return words_of(text) in GLASSES or (mentions(text, GLASSES) and not is_other)


def _sections(lines: list[TextLine], starts: list[_Start]) -> tuple[dict[int, str], set[int]]:
    """Returns each recipe's section by its start, and the positions of the headings above one."""
    named = {start.at: start.is_named for start in starts}
    sections: dict[int, str] = {}
    used = set[int]()
    above: list[tuple[float, int]] = []  # The open headings' levels and positions.
    for at, line in enumerate(lines):
        level = line.level or _PLAIN
        if at not in named:
            if line.look != "short" or len(line.text) > SECTION_LENGTH_MAX:
                continue
            if not line.level and not (named.get(at + 1) and _is_plain_section(line)):
                continue
            if named.get(at + 1) and level == (lines[at + 1].level or _PLAIN):
                if not _is_plain_section(line):
                    continue
                level -= 0.5  # Only its wording ranks it above the names.
        while above and above[-1][0] >= level:
            above.pop()
        if at in named:
            sections[at] = lines[above[-1][1]].text.rstrip(":") if above else ""
            used.update(position for _, position in above)
        else:
            above.append((level, at))
    return sections, used


def _is_plain_section(line: TextLine) -> bool:
    return not line.marker and (ends_with(line.text, SECTIONS) or line.text.isupper())


# The fields of one recipe ------------------------------------------------------------------------


class _Draft:
    """Sorts the lines below a recipe's name into its fields."""

    def __init__(self, title: TextLine | None) -> None:
        self.numbers = set[int]()
        self._level = title.level if title and title.level < BOLD else 0
        self._fields = defaultdict[Label, list[str]](list)
        self._unread: list[str] = []
        """The parts that were not read although they may hold ingredients."""
        self._part_lines: list[TextLine] = []
        """The lines of those parts. They end the method, where labels notice their foods."""
        self._is_in_part = False
        self._allergen_keys: list[str] = []
        self._open: TextLine | None = None
        """The label whose text is on the following lines."""
        self._last: tuple[Label | None, TextLine | None] = ("name", title)
        self._is_aside = False
        """Whether the lines are below a heading such as `Notes`."""
        self._lists_garnish = False
        self._listed: TextLine | None = None
        """The last line of the list of ingredients."""
        if title is not None:
            name, price = split_price(title.text.rstrip(":\uff1a "))
            name, servings = split_yield(name)
            self._put("name", title, name)
            if servings:
                self._put("servings", title, servings)
            if price:
                self._put("price", title, price)

    def read(self, lines: list[TextLine]) -> None:
        measured = [at for at, line in enumerate(lines) if line.look == "measured"]
        for at, line in enumerate(lines):
            if (
                _is_marked_name(line)
                and 0 < line.level <= self._level
                and self._listed
                and not _names_part(line)
            ):
                return  # What follows is about another drink, even if that lists no ingredients.
            key, colon, _ = line.text.partition(":")
            if colon and suggests_allergens(key):
                self._allergen_keys.append(line.text)
            elif line.label is not None:
                self._read_label(line, line.label)
            elif fold(line.text) in map(fold, self._fields["name"]) and not self._listed:
                self.numbers.update(line.numbers)
            elif line.look == "preparation" or _is_marked_name(line):
                self._open, self._is_aside, self._is_in_part = None, True, _names_part(line)
                if self._is_in_part:
                    self._unread.append(line.text.rstrip(":"))
                    self._part_lines.append(line)
            elif self._is_aside and self._is_in_part and line.look != "other":
                self._part_lines.append(line)
            elif not self._is_aside:
                field = self._field_of(line, is_list_below=bool(measured) and at < measured[-1])
                self._read_text(field, line)
                self._last = field, line

    def _read_label(self, line: TextLine, label: Label) -> None:
        if label == "button":
            return
        if not line.text:
            if self._open and self._open.label == label and self._last[1] is self._open:
                line = replace(line, numbers=(self._open.numbers[0], *line.numbers))
            self._open, self._is_aside, self._is_in_part = line, label == "other", False
        elif label != "other":
            self._open, self._is_aside = (None if label != "servings" else self._open), False
            self._put(label, line, line.text)
        self._last = label, line

    def _field_of(self, line: TextLine, *, is_list_below: bool) -> Label | None:
        label = self._open and self._open.label
        last_field, last = self._last
        is_first = last is self._open
        continues = not line.gap or bool(last and line.marker and line.marker == last.marker)
        if line.look == "other":
            return None
        if label == "method":
            is_step = line.look in {"step", "measured"} or mentions(line.text, VERBS) or line.marker
            return "method" if is_first or is_step or (continues and last_field == label) else None
        if label in _SINGLE and is_first and line.look != "measured":
            return label
        if label in {"garnish", "description"} and (
            is_first or (continues and last_field == label and line.look != "step")
        ):
            return label
        if line.look == "measured":
            return "lines" if last_field != "method" or self._is_new_line(line) else "method"
        if line.look == "step":
            return "method"
        if line.look == "short" and _is_glass(line.text) and not self._fields["glass"]:
            return "glass"
        if self._is_in_list(line, is_labelled=label == "lines", is_list_below=is_list_below):
            return "lines"
        if self._listed is None and label != "lines":
            follows = last_field == "name" or (last_field == "description" and not line.gap)
            return "description" if line.look == "prose" and follows and last else None
        is_step = mentions(line.text, VERBS) or (continues and last_field == "method")
        return "method" if is_step else None

    def _is_new_line(self, line: TextLine) -> bool:
        """Returns whether a step such as `Top with soda` names what the list does not have."""
        name = split_ingredient(line.text).bare_name
        listed = self._fields["lines"][:RECIPE_LINES_MAX]
        is_listed = any(fold(name) in fold(other) for other in listed)
        return line.text[:1].isnumeric() or not (is_listed or is_never_stocked(name))

    def _is_in_list(self, line: TextLine, *, is_labelled: bool, is_list_below: bool) -> bool:
        """Returns whether a line without a recognised amount is an ingredient."""
        last_field, listed = self._last[0], self._listed
        if last_field == "method" or mentions(line.text, VERBS) or line.text.endswith(":"):
            return False
        if line.marker.strip() not in {"", "1."}:
            if listed is None:
                return line.look == "short"
            return line.marker.strip() == listed.marker.strip() and last_field == "lines"
        if line.look != "short":
            return False
        if listed is None:
            return is_labelled or names_food(line.text)
        is_adjacent = last_field == "lines" and line.gap <= listed.gap
        return names_food(line.text) or is_list_below or (is_labelled and is_adjacent)

    def _read_text(self, field: Label | None, line: TextLine) -> None:
        if field == "lines":
            self._listed = line
            self._lists_garnish |= split_ingredient(line.text).is_garnish
        if field == "method" and not (self._fields["garnish"] or self._lists_garnish):
            garnish, is_all = garnish_in(line.text)
            if garnish and self._put("garnish", line, garnish) and is_all:
                return
        if field is not None and not self._put(field, line, line.text):
            self.numbers.difference_update(line.numbers)

    def _put(self, field: Label, line: TextLine, text: str) -> bool:
        """Adds the text to a field, unless it does not fit."""
        texts, length_max = self._fields[field], _LENGTHS_MAX.get(field)
        if not (is_placeholder(text) or (field != "lines" and texts[-1:] == [text])):
            is_full = length_max is not None and len("; ".join([*texts, text])) > length_max
            if is_full or (texts and field in _SINGLE):
                return False
            texts.append(text)
        self.numbers.update(line.numbers)
        if self._open and self._open.label == field:
            self.numbers.update(self._open.numbers)
        return True

    def finish(self, section: str) -> ForeignRecipe:
        fields, self._open = self._fields, None
        for line in self._part_lines:
            self._put("method", line, line.text)
        return ForeignRecipe(
            name="".join(fields["name"]),
            lines=tuple(fields["lines"]),
            section=section,
            description=" ".join(fields["description"]),
            garnish="; ".join(text.rstrip(".") for text in fields["garnish"]),
            glass="".join(fields["glass"]),
            method="\n".join(fields["method"]),
            servings=tuple(fields["servings"]),
            price="".join(fields["price"]),
            allergen_keys=tuple(self._allergen_keys),
            unread_keys=tuple(self._unread),
            rows=tuple(sorted(self.numbers)),
        )
