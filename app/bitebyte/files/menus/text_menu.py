"""Imports a text file as recipes if it clearly holds them, and otherwise as a table."""

import re
from contextlib import suppress
from typing import Final

from msgspec.structs import replace

from bitebyte.domain.kernel.limits import MENU_FILE_BYTES_MAX, NAME_LENGTH_MAX
from bitebyte.files.menus.archive_photos import label_of
from bitebyte.files.menus.external_recipes import take_recipes
from bitebyte.files.menus.menu_builder import MenuBuilder
from bitebyte.files.menus.parsed_menu import ParsedMenu
from bitebyte.files.menus.pasted_recipes import unsized_measure
from bitebyte.files.menus.recipe_foods import ends_in_food, food_at_end
from bitebyte.files.menus.recipe_lines import ReadOptions
from bitebyte.files.menus.recipe_text import RecipeText, read_recipe_text
from bitebyte.files.menus.recipe_yield import volume_ul
from bitebyte.files.menus.table_menu import parse_csv
from bitebyte.files.menus.text_lines import TEXT_LINES_MAX, numbered_lines
from bitebyte.files.menus.text_words import SECTIONS, ends_with, split_price
from bitebyte.files.tables.headers import read_heading, words_of
from bitebyte.files.tables.workbook_cells import holds_cells
from bitebyte.files.text.file_text import NotText, decode
from bitebyte.files.text.plain_text import plain_text
from bitebyte.measures.ingredient_text import split_ingredient

_SAMPLE_LENGTH_MAX: Final = 10_000
"""The characters by which a file is judged: enough for a page's preamble and its first recipe."""
_SHORT_SAMPLE_LENGTH_MAX: Final = 600
"""The sample length for a list of names, which has no preamble."""
_MARKDOWN: Final = (".md", ".markdown")
_POUR_UL_MAX: Final = 120_000
"""More is a serving or a bottle on a list: the smallest glass of wine has 125 ml."""
_POURS: Final = frozenset({"part", "shot", "measure", "top"})
_DELIMITERS: Final = (
    re.compile(r",(?![ 0-9])|(?<![0-9]),(?! )"),
    *map(re.compile, (";", "\t", r"\|")),
)
"""A comma before a space or inside a number is punctuation."""
_MARKDOWN_TITLE: Final = re.compile(r"^(?:#{1,6} |title: )\S", re.MULTILINE)
_TABLE_HEADER: Final = re.compile(r"^([^|\n]*\|.*)\n[ |:]*-[-|: ]*\r?$", re.MULTILINE)
_CELL_OF_LINES: Final = re.compile(r'[,;\t]"[^"\n]*\n')


def parse_text(data: bytes, *, currency: str, options: ReadOptions) -> ParsedMenu:
    """Parses recipes in plain text or Markdown, or else a table. Anything that the user states
    about columns makes it a table, as does the name of a CSV file.
    Invalid content never raises."""
    table = parse_csv(data, currency=currency, options=options)
    is_recipes = _holds_recipes(data, options, table)
    return _parse_recipes(data, currency, options) if is_recipes else table


def _read(text: str, options: ReadOptions) -> RecipeText:
    """Names a Markdown file's only recipe after the file, if it has no title."""
    read = read_recipe_text(text)
    is_markdown = options.file_name.casefold().endswith(_MARKDOWN)
    match read.recipes:
        case (recipe,) if recipe.lines and not recipe.name and is_markdown:
            name = plain_text(label_of(options.file_name), NAME_LENGTH_MAX)
            return replace(read, recipes=(replace(recipe, name=name),))
        case _:
            return read


def _holds_recipes(data: bytes, options: ReadOptions, table: ParsedMenu) -> bool:
    """Any text is a table of one column, whose first line may happen to be a header. Markdown is
    also a table only if it has one of drinks."""
    sample = _sample(data, options)
    cells = (cell for header in _TABLE_HEADER.findall(sample) for cell in header.split("|"))
    is_menu = any(read_heading(x.strip()).meaning in {"product", "recipe", "price"} for x in cells)
    is_markdown = _MARKDOWN_TITLE.search(sample) or options.file_name.casefold().endswith(_MARKDOWN)
    columns = [column for column in table.mapping.columns if column.field] if table.mapping else []
    is_delimited, may_be_list = _is_delimited(sample), bool(table.products or is_markdown)
    if is_menu or (not is_markdown and (is_delimited or (table.products and len(columns) > 1))):
        return False
    is_list = table.products and not is_markdown
    read = _read(sample[:_SHORT_SAMPLE_LENGTH_MAX] if is_list else sample, options)
    if is_list and 2 * len(read.unplaced) > len(read.written):
        return False
    for recipe, lines in zip(read.recipes, read.lines, strict=False):
        texts = [line for line in recipe.lines if isinstance(line, str) and recipe.name]
        is_measured = any(split_ingredient(text).amount for text in texts)
        is_labelled = any(line.label == "ingredient" for line in lines)
        if texts and is_labelled and (is_markdown or is_measured or not may_be_list):
            return True
        if (
            texts
            and not is_delimited
            and (
                (is_measured and recipe.method)
                or _is_mixed(recipe.name, texts, may_be_list=may_be_list)
            )
        ):
            return True
    return False


def _sample(data: bytes, options: ReadOptions) -> str:
    """Returns the start of the text, or "" if the file can only be a table."""
    stated = options.stated
    is_stated = stated.columns or stated.header_row is not None
    is_stated = is_stated or options.file_name.casefold().endswith((".csv", ".tsv"))
    if is_stated or holds_cells(data) or len(data) > MENU_FILE_BYTES_MAX:
        return ""
    with suppress(NotText):  # The table reader reports it.
        text = decode(data, encoding=options.encoding, usual=options.code_page).text
        return text[:_SAMPLE_LENGTH_MAX]
    return ""


def _is_delimited(text: str) -> bool:
    lines = [line for line in text.splitlines() if line.strip() and not line.startswith("# ")]
    return bool(_CELL_OF_LINES.search(text)) or any(
        lines and sign.search(lines[0]) and 2 * sum(map(bool, map(sign.search, lines))) > len(lines)
        for sign in _DELIMITERS
    )


def _is_mixed(name: str, lines: list[str], *, may_be_list: bool) -> bool:
    """Tells a recipe from a heading above bottles, or above drinks with their sizes. It has pours
    before the names, or else a spirit and something else that is no spirit, without prices."""
    if read_heading(name).name == words_of(name) or ends_with(name, SECTIONS):
        return False
    pours = [line for line in lines if _is_pour(line)]
    if any(not line[0].isalpha() for line in pours):
        return True
    known = [food for line in lines if (food := food_at_end(split_ingredient(line).bare_name))]
    if ends_in_food(name) or any(split_price(line)[1] for line in lines):
        return False
    is_mixture = {food.has_alcohol for food in known} == {True, False}
    return (is_mixture and len(known) == len(lines) and not (pours and may_be_list)) or (
        len(pours) > 1 and not may_be_list
    )


def _is_pour(line: str) -> bool:
    found = split_ingredient(line)
    return unsized_measure(found, {}) in _POURS or 0 < volume_ul([found], {}) <= _POUR_UL_MAX


def _parse_recipes(data: bytes, currency: str, options: ReadOptions) -> ParsedMenu:
    reader = MenuBuilder(options)
    reader.header_row = 0
    text = reader.decode(data) or ""
    if len(numbered_lines(text)) > TEXT_LINES_MAX:
        reader.fault_of_file(f"there are more than {TEXT_LINES_MAX} lines: split the file")
        return reader.finish()
    read = _read(text, options)
    for number, line in read.written.items():
        reader.ledger.enter(number, (line,))
    for number in read.headings:
        reader.ledger.heading(number)
    for number in read.unplaced:
        # A remark is listed too, but does not count as a drink that was left out.
        reader.ledger.leave_out((number,), "remark" if number in read.remarks else "unread")
    for number, comment in read.comments:
        reader.ledger.leave_out_part(number, "remark", comment)
    for recipe in read.recipes:
        if not recipe.name:
            reader.ledger.leave_out(recipe.rows, "unread")
    take_recipes(reader, (recipe for recipe in read.recipes if recipe.name), currency)
    return reader.finish()
