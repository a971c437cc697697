"""Strips the markup from the lines of a recipe in plain text or Markdown, and says what each looks
like on its own. `text_roles` decides its role from its neighbours."""

import re
from collections.abc import Iterator
from typing import Final, Literal

import msgspec
from msgspec.structs import replace

from bitebyte.domain.kernel.limits import MENU_FILE_ROWS_MAX
from bitebyte.domain.menu.product_details import METHOD_LENGTH_MAX
from bitebyte.files.menus.front_matter import Field, FrontMatter, Value
from bitebyte.files.menus.recipe_foods import ends_in_food, foods_in
from bitebyte.files.menus.recipe_lines import is_never_stocked
from bitebyte.files.menus.recipe_yield import read_servings
from bitebyte.files.menus.text_sentences import split_alternative, split_comment, spread_amounts
from bitebyte.files.menus.text_words import (
    COUNTED,
    DETAILS,
    FOR_THE,
    LABELS,
    PREPARATIONS,
    VERBS,
    YIELDS,
    Label,
    Role,
    any_of,
    ends_with,
    is_capitalised,
    is_date,
    is_glass,
    is_sentence,
    mentions,
    split_price,
    starts_with,
)
from bitebyte.files.tables.cell_kinds import is_amount, is_measure, is_unit
from bitebyte.files.tables.headers import read_heading, words_of
from bitebyte.files.text.plain_text import plain_text
from bitebyte.measures.ingredient_text import (
    LENGTH_MAX,
    is_placeholder,
    is_recipe_line,
    split_ingredient,
    split_list,
)

Look = Literal["markup", "label", "preparation", "measured", "step", "short", "prose", "other"]
"""`short` may be a name or an ingredient. `other` is a link, a picture or a page's statistics."""

TEXT_LINES_MAX: Final = 2 * MENU_FILE_ROWS_MAX
"""The most lines, or parts of lines, to examine. Names and steps take about as many as the
ingredients do."""

BOLD: Final = 7
"""The heading level of a line in bold, below Markdown's six."""

_LINE_LENGTH_MAX: Final = METHOD_LENGTH_MAX
"""No field holds more, so a longer line is not examined."""
_SHORT_WORDS_MAX: Final = 7
_MEASURED_WORDS_MAX: Final = 14
_WRAPPED_LENGTH_MIN: Final = 60

_HEADING_WORDS: Final[dict[str, Label]] = {
    "ingredients": "ingredient", "zutaten": "ingredient", "ingredientes": "ingredient",
    "instructions": "step", "directions": "step", "tools": "other", "equipment": "other",
}  # fmt: skip
"""The first or last word of a longer label, such as `Dock Sour ingredients`."""
_NEWLINE: Final = re.compile(r"\r\n|[\r\n\u2028\u2029]")
_HEADING: Final = re.compile(r"(#{1,6})(?: |(?=[A-Z]))")
_BOLD: Final = re.compile(r"(\*\*|__|\*(?! ))[^*_]+\1:?")
_UNDERLINE: Final = re.compile(r"={3,}|-{3,}")
_MARKER: Final = re.compile(
    r"(?P<number>\(?[0-9]{1,3}(?:[.)] |、|\.(?=[A-Z]))"
    r"|(?i:step|schritt) [0-9]{1,2}(?:[.:)]| [-–])? )|"
    r"(?P<bullet>[-–—+•·◦▪▢☐□●■‣⁃○►▸→]|\* ) ?(?:\[[ xX]?\] )?"
)
_STEP_NUMBER: Final = re.compile(r"[0-9]{1,2}\.|(?:step|schritt) [0-9]{1,2}[.:]?", re.IGNORECASE)
_SENDER: Final = re.compile(
    r"\u200e?(?:\[[0-9:./, -]{4,22}(?:\s?[AP]M)?[0-9/, ]{0,12}\]"
    r"|[0-9./]{6,10},? [0-9:]{4,8}(?:\s?[AP]M)? -) [^:]{1,40}: ",
    re.IGNORECASE,
)
"""Matches the time and sender that a messenger copies with each message."""
_GLUED_UNIT: Final = re.compile(
    r"^([0-9¼½¾⅓⅔./ ]*[0-9¼½¾⅓⅔])(oz|ml|cl(?!ove|em)|tsp|tbsp|(?:ounce|cup|teaspoon|tablespoon)s?+"
    r"|dash(?:es)?+)(?=[^\W\d]{3})"
)
_WEB_LINK: Final = re.compile(r"(?<!!)\[[^\[\]]*\]\((https?://[^()\s]+)\)|<(https?://[^<>\s]+)>")
_ABOUT_THE_PAGE: Final = re.compile(
    r"https?://|\bwww\.|^[#@]\w|^by |\b[0-9](?:[.,][0-9]+)? (?:out of|von) 5\b"
    r"|^.{0,50}\b(?:[0-9]{1,2}:[0-5][0-9](?:\s?[AP]M)?|[0-9] ?\w{1,7}\.? ago)$",
    re.IGNORECASE,
)
"""Matches an address, an author, a rating, or the sender and time above a message."""
_AND: Final = re.compile(r",? and (?=\.?[0-9¼½¾⅓⅔]|an? )")
_DASH: Final = re.compile(r"(?<=[^\W\d]) [-–] ")
_URL: Final = re.compile(r"https?://\S+[\w/=]")
_AS_REFERENCES: Final = str.maketrans({"&": "&amp;", "_": "&#95;"})
"""Keeps an address's `&copy=` and `_` from being read as markup."""
_PICTURE: Final = re.compile(r"!\[[^\[\]]*\]\([^()]*\)|\[\^\w+\]|(?<!\S):[a-z_]+:(?!\S)")
"""Also matches a footnote's mark, and an emoji's name."""
_FOOTNOTE: Final = re.compile(r"^\[\^\w+\]:")
_GLUED_LABEL: Final = re.compile(r"^(?i:ingr[eé]dient(?:s|es)|zutaten)(?=[0-9¼½¾⅓⅔])")
_LINK: Final = re.compile(r"\[([^\[\]]*)\]\([^()]*\)|\[\[([^\[\]]*)\]\]")
_EMPHASIS: Final = re.compile(r"(?<![0-9])\*+|\*+(?! ?[0-9])|`+|(?<!\w)_+|(?<!_)_+(?!\w)|\\$")
_EMOJI: Final = re.compile("[\u2600-\u27bf\U0001f300-\U0001faff\ufe0f\u200d]")
_KEY: Final = re.compile(r"(.{1,80}?)(?: ?[:\uff1a] ?| [-–—] )(.*)")
_BRACKETS: Final = re.compile(r"\([^()]*\)")
_DIGIT: Final = re.compile(r"[0-9¼½¾⅓⅔⅛]")
_AMOUNT: Final = re.compile(r"\.?[0-9¼½¾⅓⅔⅛]")
_WORD: Final = re.compile(r"[^\W\d]{2}|[^\W\d\x00-\x7f]|\b[A-Z]")
"""Finds a word or an initial, which a page's `1x2x3x` lacks."""
_COUNT: Final = re.compile(r"[0-9]{1,2}(?: [a-zà-ÿ]+){1,3}|(?:[0-2]?\.[0-9]+|[13]/[24]|[¼½¾]) \D+")
"""Matches `2 cardamom pods` and `.75 Suze`. A name such as `12 Mile Limit` has capitals."""
_SENTENCE_END: Final = re.compile(r"(?<=[^\W\d]{3})\. (?=[A-ZÄÖÜ])|。")
_LIST_END: Final = re.compile(
    rf"(?i: [-–—] (?=(?:{any_of('verbs')})\b))|"
    r"(?<=[^\W\d]{3})(?<!tsp)(?<!bsp)\. (?=[^\W\d])(?![^(]*\))|。"
)


class TextLine(msgspec.Struct, frozen=True, gc=False, kw_only=True):
    numbers: tuple[int, ...]
    """The 1-based line numbers. There are two if an amount stood on a line of its own."""
    text: str
    """The text without markup. For a label, the text after it."""
    look: Look = "other"
    label: Label | None = None
    level: int = 0
    """The heading level, or 0."""
    marker: str = ""
    """The indentation and bullet of a list item. Any number is written as `1.`."""
    gap: int = 0
    """The number of blank lines above."""
    link: str = ""
    """The first web address that the markup had."""
    is_italic: bool = False
    role: Role = "ignored"
    is_stated: bool = False
    """Whether the user chose the role."""
    under: Label | Literal["preparation", "elsewhere"] | None = None
    """The label that it stands under. `elsewhere` is below the heading of another drink."""


def numbered_lines(text: str) -> dict[int, str]:
    """Returns the non-empty lines as written, by their 1-based numbers."""
    lines = enumerate(_NEWLINE.split(text), start=1)
    return {number: line.rstrip() for number, line in lines if line.strip()}


def read_lines(written: dict[int, str], front: FrontMatter) -> list[TextLine]:
    """Returns at least one item for each line, and more if it holds several parts of a recipe."""
    lines = _front_matter_lines(front, written)
    column: int | None = None
    previous = front.end
    for number, text in written.items():
        if number <= front.end:
            continue
        line = _without_markup(number, text, gap=number - previous - 1)
        previous = number
        column = column if "|" in text else None
        if len(text) > _LINE_LENGTH_MAX or len(lines) >= TEXT_LINES_MAX:
            lines.append(line)
        elif _is_markup(text, line):
            if _UNDERLINE.fullmatch(text) and lines and lines[-1].look == "short" and not line.gap:
                level = 0 if lines[-1].marker or ends_in_food(lines[-1].text) else 1 + ("-" in text)
                lines[-1] = replace(lines[-1], level=lines[-1].level or level)
            lines.append(replace(line, look="markup"))
        elif column is not None:
            lines.append(_table_row(line, column))
        elif "|" in text and (column := _ingredient_column(line.text)) is not None:
            lines.append(replace(line, text="", look="label", label="ingredient"))
        elif lines and _is_wrapped(lines[-1], line, text):
            above = lines.pop()
            numbers, joined = (*above.numbers, number), f"{above.text} {line.text}"
            lines.append(replace(above, numbers=numbers, text=joined))
        else:
            lines += _parts(line)
    return _with_amounts_joined(lines)


def is_marked_name(line: TextLine) -> bool:
    """Detects a line that markup or a label sets apart as a name."""
    if line.label == "name":
        return bool(line.text)
    is_item = line.level == BOLD and line.marker.strip() not in {"", "1."}
    return bool(line.level) and line.look == "short" and not is_item


def names_part(line: TextLine) -> bool:
    """Detects `For the syrup` and `Foam`, whose ingredients are not the drink's own."""
    return line.look == "preparation" or ends_with(line.text, PREPARATIONS)


def _is_markup(written: str, line: TextLine) -> bool:
    is_tag = written.lstrip().startswith("<") and not (line.text or line.link)
    is_sign = not any(map(str.isalnum, written)) or written.lstrip().startswith("```")
    return is_tag or is_sign or bool(_STEP_NUMBER.fullmatch(line.text))


def _is_wrapped(above: TextLine, line: TextLine, written: str) -> bool:
    """Detects the rest of a sentence or a list's item that an editor has wrapped."""
    if line.gap or line.marker or line.level or not line.text:
        return False
    length = len(above.text)
    if not _WRAPPED_LENGTH_MIN <= length < _LINE_LENGTH_MAX - len(line.text) or _labelled(line):
        return False
    is_continued = line.text[0].islower() or above.text.count("(") > above.text.count(")")
    if above.look in {"prose", "step"}:
        is_next_step = starts_with(line.text, VERBS) and above.text[-1] != ","
        return is_continued and above.text[-1] not in ".!?:)。" and not is_next_step
    return bool(above.marker) and written[0].isspace() and not _AMOUNT.match(line.text)


def _field_lines(field: Field, written: dict[int, str]) -> Iterator[TextLine]:
    """Reads a field of front matter, if its key is a known label."""

    def line_of(text: str, first: Value, last: Value) -> TextLine:
        numbers = tuple(n for n in range(first.line, last.last_line + 1) if n in written)
        return replace(_without_markup(first.line, text, gap=0), numbers=numbers)

    key, values = field.key, field.values
    if key.text == "allergens" and values:  # Its items are no ingredients.
        joined = ", ".join(value.text for value in values)
        yield replace(line_of(joined, key, values[-1]), look="label", label="other")
    label = _labelled(line_of(f"{key.text}:", key, key))
    if label is None or not values:
        return
    if label.label in {"ingredient", "step"} and (field.is_list or "\n" in values[0].text):
        yield label
        for value in values:
            for text in filter(str.strip, value.text.splitlines()):
                yield _with_look(line_of(f"- {text.removeprefix('- ')}", value, value))
    else:
        joined = ", ".join(value.text for value in values)
        yield from _parts(line_of(f"{key.text}: {joined}", key, values[-1]))


def _front_matter_lines(front: FrontMatter, written: dict[int, str]) -> list[TextLine]:
    """The keys have no order, but a recipe starts at its name. Other keys end a list."""
    lines = [line for field in front.fields for line in _field_lines(field, written)]
    read = {number for line in lines for number in line.numbers}
    empty = {field.key.line for field in front.fields if not field.values}
    for number in (n for n in written if n <= front.end and n not in read):
        line = _without_markup(number, written[number], gap=0)
        is_markup = _is_markup(written[number], line) or (number in empty and line.text[-1] == ":")
        lines.append(replace(line, look="markup" if is_markup else "label", label="other"))
    return sorted(lines, key=lambda line: (line.label != "name", line.numbers[0]))


def _without_markup(number: int, written: str, *, gap: int) -> TextLine:
    written = written[:_LINE_LENGTH_MAX]
    written = written[sender.end() :] if (sender := _SENDER.match(written)) else written
    address = _WEB_LINK.search(written)
    indent = " " * (len(written) - len(written.lstrip()))
    text, level, marker = " ".join(written.lstrip("> \t").split()), 0, ""
    if heading := _HEADING.match(text):
        text, level = text[heading.end() :].rstrip("# "), len(heading[1])
    if found := _MARKER.match(text):
        text, marker = text[found.end() :], indent + (found["bullet"] or "1.").strip()
    bold = None if level else _BOLD.fullmatch(text)
    text = _GLUED_LABEL.sub(r"\g<0>: ", _FOOTNOTE.sub("Note:", text))
    text = _LINK.sub(lambda link: link[1] or link[2] or "", _PICTURE.sub("", text))
    text = _URL.sub(lambda url: url[0].replace("&amp;", "&").translate(_AS_REFERENCES), text)
    text = plain_text(_EMOJI.sub(" ", _EMPHASIS.sub("", text)), _LINE_LENGTH_MAX)
    return TextLine(
        numbers=(number,),
        text=_GLUED_UNIT.sub(r"\1 \2 ", text),
        level=BOLD if bold else level,
        marker=marker,
        gap=gap,
        link=address[1] or address[2] if address else "",
        is_italic=bool(bold) and bold[1] == "*",
    )


def _parts(line: TextLine) -> Iterator[TextLine]:
    """Splits a line such as `Gimlet: 2 oz gin, 1 oz lime cordial. Shake.`"""
    cells = line.text.strip("| ").split(" | ")
    if len(cells) == 2 and ("|" in (line.text[0], line.text[-1]) or is_measure(cells[0])):
        line = replace(line, text=(" " if _AMOUNT.match(cells[0]) else ": ").join(cells))
    labelled = _labelled(line)
    if labelled and not (labelled.label == "ingredient" and labelled.text):
        yield labelled
        return
    listed, *rest = _LIST_END.split(re.sub(r"\.? [|•·] ", "; ", line.text), maxsplit=1)
    key = _KEY.fullmatch(listed)
    name, listed = key.groups() if key and not _is_measured(key[1]) else ("", listed)
    items = [] if starts_with(listed, VERBS) else _items(listed)
    if labelled and (items or foods_in(listed) or _is_yield(labelled.text)):
        yield replace(labelled, text="")
        items = items or [item.strip() for item in split_list(labelled.text)]
    elif labelled and is_capitalised(labelled.text):
        yield replace(labelled, label="name")  # `Recipe: Dock Sour`
    elif not items:
        yield _with_look(line)
    elif name and (is_sentence(name) or starts_with(name, VERBS)):
        yield _with_look(replace(line, text=f"{name}:"))
    elif name:
        yield replace(line, text=name, look="label", label="name")
    for text in filter(None, (*items, *rest) if items else ()):
        part = TextLine(numbers=line.numbers, text=text, marker=line.marker)
        yield _labelled(part) or _with_look(part)


def _items(text: str) -> list[str]:
    """Returns the items of a list of several measured ingredients, or [] for any other text."""
    text = spread_amounts(text)
    if len(_DIGIT.findall(text)) < 2:
        return []
    listed = _DASH.sub("; ", text) if len(_DASH.findall(text)) > 1 else text
    items = [item.strip().rstrip(".") for item in split_list(_AND.sub(", ", listed))]
    if len(items) < 2 or split_alternative(text)[1]:
        return []
    measured = [item for item in items if _is_measured(item) and " into " not in item]
    return items if len(measured) > 1 and measured[0] == items[0] else []


def _labelled(line: TextLine) -> TextLine | None:
    text = line.text.strip("【】")
    found = _KEY.fullmatch(text)
    key, value = (found[1], found[2].strip("\"' ")) if found else (text, "")
    words = words_of(key)
    label = LABELS.get(words)
    is_heading = not (
        value or line.marker or "," in text or text.endswith(".") or is_sentence(text)
    )
    if label == "step" and line.marker and not found and text.endswith("."):
        return None  # `1. Pour.` is a step.
    if label == "step" and _counts_no_food(value):
        label = "other"  # `Prep: 5 mins`
    elif (
        label is None
        and LABELS.get(words[:1]) == "ingredient"
        and _is_yield(key.split(None, 1)[-1])
    ):
        label, value = "ingredient", key.split(None, 1)[-1].strip("()")  # `Ingredients for 2`
    elif label is None and _is_yield(text):
        label, value = "servings", text.strip("():.")
    elif label is None and is_heading and not mentions(text, PREPARATIONS):
        ends = words_of(_BRACKETS.sub("", key))
        label = _HEADING_WORDS.get("".join(ends[:1])) or _HEADING_WORDS.get("".join(ends[-1:]))
        if text.endswith(":") and starts_with(text, FOR_THE):
            label = "ingredient"  # `For the margarita:`
        label = None if len(ends) > _SHORT_WORDS_MAX or mentions(text, VERBS) else label
    return label and replace(line, text=value, look="label", label=label)


def _is_yield(text: str) -> bool:
    words = words_of(text)
    if not words or len(words) > 6 or is_recipe_line(text):
        return False
    if LABELS.get(words[:1]) == "servings":
        return not is_sentence(text) and (bool(_DIGIT.search(text)) or len(words) < 4)
    if starts_with(text, FOR_THE):  # `Pour 4 personnes` is one, but not `Pour in 2 oz of gin`.
        is_counted = _DIGIT.search(text) and (ends_with(text, YIELDS) or text[-1].isdecimal())
        return bool(is_counted or (words[1:2] != ("a",) and read_servings(text)))
    is_counted = text.lstrip("(")[:1].isdecimal() and not is_glass(text)
    return is_counted and len(words) <= 4 and ends_with(text.removesuffix("份"), YIELDS)


def _with_look(line: TextLine) -> TextLine:
    return replace(line, look=_look(line))


def _look(line: TextLine) -> Look:
    text, bare = line.text, _BRACKETS.sub("", line.text).strip()
    is_detail = not line.level and starts_with(text, DETAILS)
    if not text or is_detail or _ABOUT_THE_PAGE.search(text) or is_date(text):
        return "other"
    words_max = _MEASURED_WORDS_MAX if bare.istitle() else _SHORT_WORDS_MAX
    is_short = len(bare.split()) <= words_max and len(words_of(bare)) <= _MEASURED_WORDS_MAX
    is_part = starts_with(text, FOR_THE) or (text.endswith(":") and not line.level and line.gap < 2)
    if is_short and is_part and ends_with(bare, PREPARATIONS):
        return "preparation"
    if 0 < line.level < BOLD or (line.level and is_short and text.istitle() and text[0].isalpha()):
        return "short"
    if _is_measured(text):
        return "measured"
    if not is_sentence(bare) and (_counts_no_food(text) or not _WORD.search(text)):
        return "other"
    if starts_with(text, VERBS) or (ends_with(bare, VERBS) and not ends_in_food(bare)):
        return "step"
    if not is_short or bare.endswith((".", "。", "?")) or is_sentence(bare):
        return "prose"
    is_food = ends_in_food(bare.partition(":")[0]) or split_ingredient(text).is_optional
    return "other" if ": " in bare and not is_food else "short"


def _is_measured(text: str) -> bool:
    """Detects an amount beside a known food, or a number with a unit beside any name. `Twist of
    Fate` and `Shake with ice` are neither."""
    text = split_comment(text)[0] if _AMOUNT.match(text) else text
    found, bare = split_ingredient(text), _BRACKETS.sub("", text)
    if len(text) > LENGTH_MAX or len(bare.split()) > _MEASURED_WORDS_MAX or split_price(text)[1]:
        return False
    if not (found.amount and found.ingredient) or _counts_no_food(text):
        return False
    is_step = starts_with(text, VERBS)
    if found.amount.endswith(" with"):  # `Top with soda` is a line, unless it goes on.
        is_step = " and " in bare or is_never_stocked(found.ingredient)
    if is_step or _SENTENCE_END.search(bare):
        return False
    name = re.sub(r" if .*", "", found.bare_name.lower())
    if _DIGIT.search(found.amount) and any(map(str.isalpha, found.amount)):
        return ends_in_food(text) or not is_sentence(name.partition(" ")[0])
    is_known = ends_in_food(text) or (
        not mentions(name, VERBS) and (found.is_garnish or _COUNT.fullmatch(text))
    )
    return bool(is_known) and not is_sentence(name)


def _counts_no_food(text: str) -> bool:
    found = split_ingredient(text)
    return bool(_DIGIT.match(found.amount)) and words_of(found.ingredient)[:1] in COUNTED


def _ingredient_column(text: str) -> int | None:
    """Reads a header such as `| Amount | Ingredient |`. A table with drinks or prices is a menu."""
    meanings = [read_heading(cell.strip()).meaning for cell in text.strip("|").split("|")]
    is_recipe = "ingredient" in meanings and {"product", "recipe", "price"}.isdisjoint(meanings)
    return meanings.index("ingredient") if is_recipe else None


def _table_row(line: TextLine, column: int) -> TextLine:
    cells = [cell.strip() for cell in line.text.strip("|").split("|")]
    name = cells.pop(column) if column < len(cells) else ""
    amounts = [cell for cell in cells if _AMOUNT.match(cell) or is_unit(cell) or is_measure(cell)]
    remarks = [f"({cell})" for cell in cells if not (cell in amounts or is_placeholder(cell))]
    return (
        replace(line, text=" ".join((*amounts, name, *remarks)), look="measured") if name else line
    )


def _with_amounts_joined(lines: list[TextLine]) -> list[TextLine]:
    """Joins each amount that a page's layout has put on a line of its own with its ingredient. That
    is the line above, if it names a food that has no amount yet, and else the line below."""
    joined: list[TextLine] = []
    for line in lines:
        above = joined[-1] if joined else line
        is_yield = len(joined) > 1 and (joined[-2].label, joined[-2].text) == ("servings", "")
        if (
            _is_amount(line)
            and above.look == "short"
            and ends_in_food(above.text)
            and not above.level
        ):
            amount, name = line, joined.pop()
        elif joined and _is_amount(above) and line.look == "short" and not (is_yield or line.level):
            amount, name = joined.pop(), line
        else:
            joined.append(line)
            continue
        numbers, text = (*above.numbers, *line.numbers), f"{amount.text} {name.text}"
        joined.append(_with_look(replace(above, numbers=numbers, text=text)))
    return joined


def _is_amount(line: TextLine) -> bool:
    is_number = is_measure(line.text) or (len(line.text) <= 3 and is_amount(line.text))
    # `1 egg white` is also a measure.
    return is_number and not (line.label or line.level or ends_in_food(line.text))
