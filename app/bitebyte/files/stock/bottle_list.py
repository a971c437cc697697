"""Reads a host's list of bottles: one on each line, or a table with a header.

    Tanqueray                   Brand,Item,Size,ABV,Count
    2 x Campari 1 l             Acme,Gin,70 cl,43,2
    Herbal liqueur, 35%, ½

The names need not be known to the bar. Nothing is stored here.
"""

import re
from collections.abc import Iterator
from contextlib import suppress
from fractions import Fraction
from functools import partial
from itertools import islice, pairwise, takewhile
from typing import Final, Literal

import msgspec

from bitebyte.domain.kernel.limits import NAME_LENGTH_MAX
from bitebyte.domain.kernel.names import TextError, clean_text
from bitebyte.domain.kernel.units import Quantity, QuantityError, parse_quantity
from bitebyte.domain.menu.menu_import import ImportRowError
from bitebyte.files.entry_ledger import EntryLedger
from bitebyte.files.menus.details_text import abv_percentages, parse_abv
from bitebyte.files.menus.json_fields import DetailsError
from bitebyte.files.menus.recipe_lines import is_ice
from bitebyte.files.money.decimal_numbers import AmbiguousNumber
from bitebyte.files.stock.amounts import (
    MIXED_WHOLE_PART,
    AmbiguousAmount,
    Packing,
    QuantityBreakdown,
    StockItem,
    is_case,
    is_container,
    is_fixed,
    is_unspecific,
    read_size,
    split_amount,
    without_packing,
    work_out,
)
from bitebyte.files.stock.fill_levels import fill_level
from bitebyte.files.stock.row_amounts import Converter, RowAmounts, split_sum
from bitebyte.files.stock.shared_list import is_shared_list, is_title, read_shared_line
from bitebyte.files.stock.stock_table import Rooms, read_stock_table
from bitebyte.files.stock.table_fields import SHELF, is_sentence, names_heading
from bitebyte.files.tables.cell_kinds import (
    is_bare_number,
    is_flag_word,
    is_name,
    is_poured,
    mentions_ingredient,
)
from bitebyte.files.tables.column_fit import distinct_share, holds_numbers
from bitebyte.files.tables.column_mapping import (
    MappingOverrides,
    TableMapping,
    TableRefused,
    map_columns,
    new_column,
)
from bitebyte.files.tables.columns import means_in_stock
from bitebyte.files.tables.header_row import is_known_header, top_rows
from bitebyte.files.tables.headers import hint_in, kind_of, phrases, with_brand, words_of
from bitebyte.files.tables.mapped_table import MappedTable
from bitebyte.files.tables.sheets import Row, Sheet, SheetError
from bitebyte.files.tables.typed_cells import either_reading
from bitebyte.files.tables.workbook_cells import holds_cells, read_cells
from bitebyte.files.text.file_text import NotText, decode
from bitebyte.files.text.printable import printable
from bitebyte.measures.characters import plain_characters
from bitebyte.measures.known_measures import WHOLE_WORDS
from bitebyte.measures.numbers import NumberError, read_number
from bitebyte.measures.parser import format_amount_of
from bitebyte.measures.tokens import tokenize
from bitebyte.measures.words import AFTER_A_NAME
from bitebyte.vocabulary import word_list

BOTTLES_MAX: Final = 300
"""As many as a large bar has."""

_ROWS_MAX: Final = 2 * BOTTLES_MAX
_LINE_LENGTH_MAX: Final = 2_000
_CELLS: Final = re.compile(r"[\t;|，、]|,(?![0-9])|(?<![0-9%]),|(?<=%),|: | [-–] (?=[0-9¼½¾])")
_BULLET: Final = re.compile(r"\s*(?::\s+)?(?:[-*•–]|[0-9]{1,3}[.)](?=\s))?\s*(?:\[[ xX]?\])?")
"""Includes the colon that begins a definition in Markdown."""
_EMPHASIS: Final = re.compile(r"(?<![\w*])(\*{1,2}|_{1,2})(\w[^*_]*)\1(?![\w*])")
_LABEL: Final = re.compile(r"([^\d:,;|\t]+): (.+)")
_TICKED: Final = re.compile(r"[\s*-]*\[[xX]\]")
_UNTICKED: Final = re.compile(r"[\s*-]*\[ ?\]")
_STRUCK: Final = re.compile(r"[\s*-]*~~")
_PLAIN_WORDS_MAX: Final = 3
"""Between bulleted bottles, a line with more words in lower case is a paragraph."""
_PERCENT: Final = re.compile(
    r"\(?(?<![0-9])([0-9]{1,2}(?:[.,][0-9]+)?) ?%(?: ?(?:vol|abv)\b\.?)?\)?", re.I
)
_FRACTION: Final = r"(?:[¼½¾]|1/[234]|2/3|3/4)"
_MIXED: Final = rf"(?:[0-9] |[0-9](?=[¼½¾]))?{_FRACTION}"
_FRACTION_AFTER_NAME: Final = rf"[0-9][¼½¾]|(?:{MIXED_WHOLE_PART}|(?<=\()[0-9] )?{_FRACTION}"
_DECIMAL: Final = r"[0-9]{1,3}(?:[.,][0-9]+)?|\.[0-9]+"
_COUNT: Final = rf"({_MIXED}|{_DECIMAL})"
_UNIT: Final = r"([^\W\d]+)\.?"
_PIECES: Final = r"pieces?|pcs?|stück|stk|个|根"
_ENDS_IN_PIECES: Final = re.compile(rf"(?:{_PIECES})\.?$", re.I)
_SIX_PACK: Final = re.compile(r"\bsix[ -]?packs?\b(?: of)?", re.I)
_MARKED_COUNTS: Final = (
    re.compile(rf"^{_COUNT} ?[x×] (?![0-9])", re.I),
    re.compile(rf"^{_COUNT} ?{_UNIT} (?:of |(?-i:de ))?", re.I),
    re.compile(rf"(?: [-–])? \(?[x×] ?{_COUNT}\)?$", re.I),
    # A capital X at the end belongs to the name: `Wadworth 6X`.
    re.compile(rf" \(?({_DECIMAL}) ?[x×]\)?$"),
    re.compile(rf" \(?(?![0-9]{{3}}){_COUNT} ([^\W\d]+(?:s|en))\)?$", re.I),
    re.compile(rf" \(?{_COUNT} ?({_PIECES})\.?\)?$", re.I),
    # A whole number before a fraction or a single bottle may be an age: `Havana Club 3 ½`.
    re.compile(rf" \(?({_FRACTION_AFTER_NAME}|\.[0-9]+(?= ))(?: {_UNIT})?\)?$", re.I),
    re.compile(rf" \(?(1) {_UNIT}\)?$"),
)
"""Group 1 is the count. Group 2, if there is one, must be a container."""
_NUMBER_SIGN: Final = r"(?:\b(?:no|nr|n[°º]|number)\.?|#) *"
_ENDS_IN_NUMBER_SIGN: Final = re.compile(rf"{_NUMBER_SIGN}$", re.I)
_NUMBER_TIMES_SIZE: Final = re.compile(
    rf"({_NUMBER_SIGN}[0-9]+) ?[x×] ?(?=[0-9.,]+ ?[mc]?l\b)", re.I
)
"""Matches `No. 3 x` before a size, which is no pack of three."""
_MULTIPLIER: Final = re.compile(rf"[x×] ?{_COUNT}|{_COUNT} ?[x×]", re.I)
_LEVEL: Final = re.compile(
    r"(?:^| ?\(| (?:[-–] )?)"
    rf"(?:((?:{_DECIMAL}|{_FRACTION_AFTER_NAME}) ?(?:%|[mc]?l|oz)|{_FRACTION_AFTER_NAME})"
    r"|half|halb)"
    r"[ -]?(?:full|left|remaining|voll|übrig|llen[ao]|pleine?|restante?s?)\)?$",
    re.I,
)
"""Matches what is left in a bottle, which is neither its ABV nor its size: `50% full`."""
_PART_FIRST: Final = re.compile(rf"({_MIXED}|(?:[0-9][.,]|\.)(?:5|25|75)) (?=[^\W\d])")
_BARE_COUNT: Final = re.compile(r"([0-9]{1,2}) (?=[^\W\d])")
_BRACKETED_COUNT: Final = re.compile(r" ?[(\[]([0-9]{1,2})(?:[)\]]|$)")
_AMOUNT: Final = re.compile(r"(?:\.?[0-9][0-9.,/ ]*|[0-9]* ?[¼½¾]) ?(?:[^\W\d]+\.?)?")
_NUMBER_WORDS_MAX: Final = 4
"""As in `two and a half`."""
_BOTTLES: Final = frozenset({"bottle", "can"})
_GROCERY_PACKAGES: Final = phrases(word_list("headers", "grocery_packages"))
_INTRODUCTION_WORDS: Final = frozenset(word_list("cells", "introduction_words").split(", "))
_LINE_FIELDS: Final = ("ingredient", "amount", "unit", "size", "abv", "section")
_NEW_ITEM: Final = StockItem("", "", "ml", "ul")
_ANY_SIZE: Final = parse_quantity("1", "l")
"""Stands in for an unknown size while bottles are counted."""
_BAG_IN_BOX_BASE: Final = 2_250_000
"""The size from which a box is one container, and no case of bottles."""
_NO_VOLUME: Final = Quantity("0", "ml", 0, "ul")
"""Stands in for an amount that gives neither bottles nor a volume."""


ListUnit = Literal["bottle", "can", "pack", "ml", "g", "unknown"]
"""`pack` stands for any package whose contents the row does not give."""


class ListedBottle(msgspec.Struct, frozen=True):
    row: int
    name: str
    count: Fraction | None = None
    """How many bottles, or pieces of fruit; None if the list does not say."""
    size_base: int | None = None
    """The microlitres in one bottle."""
    abv_permille: int | None = None
    says_bottle: bool = False
    count_may_be_name: bool = False
    """Whether the count is a bare number that is still in the name, as in `6 limes` and
    `Campari (2)`, but also in `4 Pillars` and `Glenfiddich (12)`."""
    size_is_total: bool = False
    """Whether `size_base` is instead a volume on hand, as in `300 ml` or `2 bottles + 300 ml`.
    That volume is one of `count`."""
    room: tuple[str, ...] = ()
    says_can: bool = False
    is_weighed: bool = False
    abv_is_unlabelled: bool = False
    """Whether the ABV is a percentage that neither `vol` nor a column marks as alcohol."""
    says_carton: bool = False
    amount_unknown: bool = False
    """Whether the row states an amount that gives no `count`, such as `2 jars` or `1 case`."""

    stated: tuple[Fraction, ListUnit] | None = None
    """The amount in the row's own unit, if it has one. The bar may know that unit's size."""
    says_pieces: bool = False
    categories: tuple[str, ...] = ()
    """The row's cells, or the heading above it, that may say what kind of bottle it is."""

    def name_without_count(self) -> str:
        bare = _bare_count_in(self.name)
        return self.name[: bare.start()] + self.name[bare.end() :] if bare else self.name


class BottleList(msgspec.Struct, frozen=True):
    bottles: tuple[ListedBottle, ...]
    errors: tuple[ImportRowError, ...]
    notes: tuple[str, ...]
    mapping: TableMapping | None = None
    """None for a list without a header. While it is blocked, there are no bottles."""
    ledger: EntryLedger = msgspec.field(default_factory=EntryLedger)
    """Accounts for all rows but those of `bottles`."""


def read_bottle_list(
    data: bytes,
    *,
    usual: str = "cp1252",
    stated: MappingOverrides | None = None,
    is_imperial: bool = False,
) -> BottleList:
    """Parses text or a workbook's cells. Raises SheetError if the file is no such list."""
    table = _find_table(data, usual, stated or MappingOverrides())
    mapping, rooms = table.mapping, Rooms(table)
    amounts = RowAmounts(table, is_imperial=is_imperial)
    if mapping.is_blocked:
        return BottleList((), (), (), mapping)
    for column in mapping.of("abv"):
        column.values = abv_percentages(column.values, is_workbook=bool(table.sheet.name))
    names, ledger = _names(table), table.ledger
    read = [one for one in mapping.columns if one.field not in {"", "in_stock", "variety"}]
    bottles, errors = list[ListedBottle](), list[ImportRowError]()
    for at, row in enumerate(table.rows):
        cells = [one.values[at] for one in read if one.values[at]]
        if cells and (len(bottles) + len(errors) == BOTTLES_MAX or at >= _ROWS_MAX):
            raise SheetError(row.number, f"a list can have at most {BOTTLES_MAX} bottles")
        if len(cells) <= 1 and all(map(names_heading, cells)):
            if cells or (len(set(filter(None, row.cells))) == 1 and not table.is_json):
                ledger.heading(row.number)
            rooms.begin(at)
            continue
        if rooms.skip_if_absent(at):
            continue
        name = names[at]
        # The site's shopping list has ice, which is no stock.
        if (len(cells) == 1 and is_sentence(name)) or (is_ice(name) and is_shared_list(data)):
            ledger.leave_out_part(row.number, "remark", name)
            continue
        listed = _bottle_or_error(table, amounts, rooms, at, name)
        if isinstance(listed, ListedBottle):
            bottles.append(listed)
        else:
            errors.append(listed)
            ledger.leave_out_part(row.number, "error", name or " ".join(row.cells))
    shown = mapping if mapping.rows or mapping.source.sheets else None
    entries = ledger.close((bottle.row,) for bottle in bottles)
    if not (bottles or entries.items_left_out):
        message = "it has no bottles in it"
        raise TableRefused(1, message, shown) if shown else SheetError(1, message)
    return BottleList(
        tuple(bottles), tuple(errors), (*table.notes, *entries.notes()), shown, ledger
    )


def _find_table(data: bytes, usual: str, stated: MappingOverrides) -> MappedTable:
    """Reads the file as a table with a header, or else line by line. Raises SheetError."""
    table = None if is_shared_list(data) else read_stock_table(data, SHELF, stated, None, usual)
    if table is None or not (stated.columns or _is_table(table)):
        table = _table_of_lines(data, usual, stated, _title_row(table) if table else 0)
    elif _is_heading(table) and not stated.header_row:
        table = _table_of_lines(data, usual, stated, table.header_row)
    if table.error is not None:
        raise table.error
    return table


def _bottle_or_error(
    table: MappedTable, amounts: RowAmounts, rooms: Rooms, at: int, name: str
) -> ListedBottle | ImportRowError:
    field, fault = "", table.ragged(at)
    try:
        if not fault:
            return _as_marked(_bottle(table, amounts, rooms, at, name), table, at)
    except AmbiguousNumber as either:
        fault = f"a number {either_reading(either)}"
    except (QuantityError, DetailsError) as error:
        field, fault = error.field, f"{error.field} {error}"
    except TextError as error:
        fault = f"name {error}"
    message = printable(f"{name[:NAME_LENGTH_MAX]}: {fault}")
    return ImportRowError(table.rows[at].number, field, message)


def _is_table(table: MappedTable) -> bool:
    """Tells a table, whatever its headers say, from a list with bottles on each line."""
    mapping = table.mapping
    if table.is_json or table.stated.sheet or table.stated.header_row is not None:
        return True
    known = sum(is_known_header(column.header) for column in mapping.columns)
    if table.header_row and (known > 1 or _has_header(mapping)):
        return True
    widths = [len(row.cells) for row in table.rows]
    if len(mapping.columns) < 2 or 2 * widths.count(len(mapping.columns)) <= len(widths):
        return False
    if table.header_row:
        headers = [column.header for column in mapping.columns]
        return known > 0 or not any(map(mentions_ingredient, headers))
    filled = [column for column in mapping.columns if column.evidence]
    texts = [column for column in filled if column.mostly(_is_own_text)]
    numbers = [column for column in filled if column.mostly(_is_amount)]
    has_words = texts or any(column.mostly(_is_unit) for column in filled)
    if len(widths) > 1 and has_words and filled[0] in numbers:
        return True
    kinds = [column for column in texts if all(map(is_poured, column.evidence))]
    if len(widths) > 2 and kinds and any(not any(map(is_poured, one.evidence)) for one in texts):
        return True
    are_bare = (column.mostly(is_bare_number) for column in filled)
    if len(widths) > 1 and texts and any(map(all, pairwise(are_bare))):
        return True
    if len(texts) == 1:  # A line has room for only one count.
        return len(widths) > 1 and (
            sum(one.mostly(is_bare_number) for one in filled) > 1
            or any(one.mostly(is_flag_word) for one in filled)
        )
    return 0 < len(numbers) < len(texts) or any(distinct_share(column) < 0.8 for column in texts)


def _title_row(table: MappedTable) -> int:
    """Returns the row of a list's title, such as `Liquor`, or 0."""
    for row in table.mapping.source.top_rows[:1]:
        title = " ".join(row.cells)
        if len(words_of(title)) == 1 and hint_in(title) in {"name", "variety"}:
            return row.number
    return 0


def _is_own_text(cell: str) -> bool:
    """Detects a cell that a list would read as another bottle."""
    is_detail = _is_unit(cell) or _LEVEL.fullmatch(cell) or fill_level(cell) or cell[0].isnumeric()
    return is_name(cell) and not is_detail


def _names(table: MappedTable) -> list[str]:
    """Returns each row's brand and name, and its variety if that tells it from a namesake."""
    rows = range(min(len(table.rows), _ROWS_MAX + 1))
    names = [with_brand(table.cell("brand", at), table.cell("ingredient", at)) for at in rows]
    varieties: dict[str, set[str]] = {}
    for at, name in enumerate(names):
        varieties.setdefault(name, set()).add(table.cell("variety", at))
    return [
        (
            f"{name} {table.cell('variety', at)}".strip()
            if name and len(varieties[name]) > 1
            else name
        )[:_LINE_LENGTH_MAX]
        for at, name in enumerate(names)
    ]


def _as_marked(bottle: ListedBottle, table: MappedTable, at: int) -> ListedBottle:
    """Counts a bottle without an amount as one or none, by its `in_stock` cell."""
    has_amount = bottle.amount_unknown or not (bottle.count is None or bottle.count_may_be_name)
    if has_amount or not any(table.has_cell(column, at) for column in table.mapping.of("in_stock")):
        return bottle
    is_in_stock = means_in_stock(table.cell("in_stock", at))
    if is_in_stock is None:
        raise QuantityError("in_stock", "must be `yes`, `no` or empty")
    return msgspec.structs.replace(bottle, count=Fraction(is_in_stock), count_may_be_name=False)


def _has_header(mapping: TableMapping) -> bool:
    """Rules out a bottle whose name has a header's word or a unit in it, such as `Cocktail
    cherries`, `Eggs` or `Buffalo Trace`."""
    exact = {one.heading.meaning for one in mapping.columns if not one.heading.qualifier} - {""}
    if exact & {"count", "quantity", "amount"} and all(map(holds_numbers, mapping.of("amount"))):
        return True
    return bool(exact & {"ingredient", "product", "brand", "description"}) or any(
        one.heading.meaning == "measure"
        and kind_of(one.heading.qualifier[-1]) in _BOTTLES
        and (exact or (one.number == 1 and len(one.heading.qualifier) == 1))
        for one in mapping.of("ingredient")
    )


def _is_heading(table: MappedTable) -> bool:
    """Returns whether the header is only a heading within a list, with bottles above it too."""
    titles = [one for one in table.mapping.columns if one.header]
    return len(titles) == 1 and _has_rows_above_header(table)


def _has_rows_above_header(table: MappedTable) -> bool:
    return next(row for row in table.sheet.read() if not row.is_blank).number < table.header_row


def _table_of_lines(data: bytes, usual: str, stated: MappingOverrides, heading: int) -> MappedTable:
    """Sorts a list without a header into columns, except for the row `heading`."""
    ledger = EntryLedger()
    if heading:
        ledger.heading(heading)
    rows = [
        Row(number, tuple(cells.get(field, "") for field in _LINE_FIELDS))
        for number, cells in islice(_lines(data, usual, ledger), _ROWS_MAX + 2)
        if number != heading
    ]
    columns = [
        new_column(at + 1, field, [row.cells[at] for row in rows])
        for at, field in enumerate(_LINE_FIELDS)
    ]
    mapping = map_columns(SHELF, columns, MappingOverrides())
    return MappedTable(mapping, 0, rows, Sheet(lambda: iter(rows)), (), stated, None, ledger=ledger)


def _lines(data: bytes, usual: str, ledger: EntryLedger) -> Iterator[tuple[int, dict[str, str]]]:
    """Reads a list without a header. Its cells are told apart by what they hold."""
    lines = _without_emphasis(_numbered_lines(data, usual, ledger))
    is_shared = is_shared_list(data)
    written = [line for _, line in lines if line.strip()]
    is_bulleted = 2 * sum(map(_is_bulleted, written)) > len(written)
    has_ticks = any(map(_TICKED.match, written))
    introduction = set(takewhile(_is_introduction, written[:-1]))
    sections = _sections(lines, ledger)
    for number, line in lines:
        if len(line) > _LINE_LENGTH_MAX:
            raise SheetError(number, "the line is too long: write one bottle on each line")
        if any(map(str.isalnum, line)):
            ledger.enter(number, (line,))
        if is_title(line.strip("#:")) and line is written[0]:
            ledger.heading(number)
            continue
        if is_title(line):
            line += ":"
        if _STRUCK.match(line) or (has_ticks and _UNTICKED.match(line)):
            ledger.leave_out((number,), "not_in_stock")
            continue
        if is_shared and (shared := read_shared_line(line)):
            yield number, shared
            continue
        label, text = _split_label(_unbulleted(line))
        parts = _CELLS.split(text)
        is_paragraph = is_bulleted and not _is_bulleted(line) and any(map(_is_wordy, parts))
        if names_heading(line.strip()):
            yield number, {"ingredient": line.strip()}
        elif is_paragraph or line in introduction or is_sentence(parts[0]):
            ledger.leave_out((number,), "remark")
        elif number in sections:
            section = {"section": label or sections[number]}
            yield from ((number, cells | section) for cells in _bottles_in_line(parts))
        elif text and not _is_bulleted(line):  # A bulleted one stays within `To buy:`.
            yield number, {"ingredient": f"{text}:"}


def _without_emphasis(lines: list[tuple[int, str]]) -> list[tuple[int, str]]:
    """Removes Markdown's bold and italics. Such a line above a plain one is a heading."""
    written = [(number, line.strip()) for number, line in lines if line.strip()]
    marked = {number: bool(_EMPHASIS.fullmatch(line)) for number, line in written}
    headings = {at for at, below in pairwise(marked) if marked[at] and not marked[below]}
    plain = ((number, _EMPHASIS.sub(r"\2", line)) for number, line in lines)
    return [(at, f"{line.strip(' :')}:" if at in headings else line) for at, line in plain]


def _sections(lines: list[tuple[int, str]], ledger: EntryLedger) -> dict[int, str]:
    """Returns the heading above each line that is no heading itself, by its number.

    A heading is marked as one, or has bulleted bottles below it. It ends with those, or at the
    first blank line after a bottle, because a list need not give every group a heading.
    """
    written = [(number, line) for number, line in lines if any(map(str.isalnum, line))]
    pairs = list(pairwise((*written, (0, ""))))
    parents = {number for (number, line), (_, below) in pairs if _is_parent(line, below)}
    if pairs and parents == {written[0][0]} and not written[1][1].startswith(":"):
        parents.clear()  # A copied list often lacks its first bullet.
    sections, heading, depth = dict[int, str](), "", -1
    for (number, line), (next_number, below) in pairs:
        if number in parents or names_heading(line.strip()):
            heading = "" if is_title(line) else _unbulleted(line).strip("#: ")
            depth = _depth(line) if number in parents else -1
            ledger.heading(number)
            continue
        sections[number] = heading
        if next_number > number + 1 or _depth(below) <= depth:
            heading = ""
    return sections


def _is_parent(line: str, below: str) -> bool:
    """Detects `Gin` above `- Roku`, but not above `- half full`, which describes a bottle."""
    text = _unbulleted(line)
    if not (text and _is_bulleted(below)) or _depth(below) < _depth(line) + 2:
        return False
    is_label = not (any(map(str.isnumeric, text)) or _CELLS.search(text))
    bottles = _bottles_in_line([text, *_CELLS.split(_unbulleted(below))])
    is_note = _is_bulleted(line) and _unbulleted(below)[:1].islower() and not _is_kind_label(text)
    return is_label and len(bottles) > 1 and not is_note


def _is_kind_label(text: str) -> bool:
    return " " not in text and any(map(mentions_ingredient, (text, text.removesuffix("s"))))


def _split_label(text: str) -> tuple[str, str]:
    """Splits `Bitters: Angostura, Orange`, but not `Gin: 2 bottles` or `Tanqueray: gin`."""
    if (found := _LABEL.fullmatch(text)) and not names_heading(found[1]):
        first, *others = _bottles_in_line(_CELLS.split(text)) or [{}]
        is_kind = _is_kind_label(found[1]) and not _is_wordy(found[2], words_max=1)
        if first == {"ingredient": found[1]} and len(others) > (0 if is_kind else 1):
            return found[1], found[2]
    return "", text


def _numbered_lines(data: bytes, usual: str, ledger: EntryLedger) -> list[tuple[int, str]]:
    """Returns a text's lines, or the visible rows of a workbook's first sheet with content."""
    if not holds_cells(data):
        try:
            text = decode(data, encoding=None, usual=usual).text
        except NotText as error:
            raise SheetError(error.line, str(error)) from None
        return list(enumerate(text.splitlines(), start=1))
    sheets = [sheet for sheet in read_cells(data) if top_rows(sheet)]
    rows = [row for sheet in sheets[:1] for row in sheet.read() if not row.is_blank]
    for row in (row for row in rows if row.is_hidden):
        ledger.leave_out((row.number,), "hidden", " ".join(row.cells))
    for sheet in sheets[1:]:
        ledger.leave_out_part(None, "other_sheet", sheet.name)
    return [(row.number, "\t".join(row.cells)) for row in rows if not row.is_hidden]


def _bottles_in_line(parts: list[str]) -> list[dict[str, str]]:
    """Returns each bottle's cells. A part either describes the bottle before it or starts one."""
    bottles: list[dict[str, str]] = []
    for part in parts:
        cell = " ".join(part.strip(' "').split())
        if not any(map(str.isalnum, cell)):
            continue
        last = bottles[-1] if bottles else {}
        if last and _LEVEL.fullmatch(cell):
            last["ingredient"] += f" {cell}"
        elif last and (level := fill_level(cell)):
            last["ingredient"] += f" {level} full"
        elif last and "amount" not in last and (times := _MULTIPLIER.fullmatch(cell)):
            last["amount"] = times[1] or times[2]
        elif last and _PERCENT.fullmatch(cell):
            # A percentage after the ABV is the level of the bottle.
            has_abv = "abv" in last or _PERCENT.search(last["ingredient"])
            is_level = has_abv and cell.rstrip(")").endswith("%")
            last.setdefault("amount" if is_level else "abv", cell.strip("()"))
        elif last and not without_packing(cell) and "size" not in last:
            last["size"] = cell
        elif last and all(map(_is_amount, split_sum(cell))) and "amount" not in last:
            last["amount"] = cell
        elif last and "amount" not in last and _says_none(cell):
            last["amount"] = "0"
        elif "amount" in last and _is_unit(cell):
            last["unit"] = cell
        elif last and last["ingredient"].count("(") > "".join(last.values()).count(")"):
            last["ingredient"] += f", {cell}"
        else:
            bottles.append({"ingredient": cell})
    return bottles


def _says_none(cell: str) -> bool:
    return cell.casefold() == "none" or means_in_stock(cell) is False


def _is_introduction(line: str) -> bool:
    """Detects a heading or a line of prose such as `Sorted by type, more or less`. Further down a
    list, the same words may be a bottle."""
    text = line.strip().replace("’", "'")
    cells = _CELLS.split(text)
    if names_heading(text) or is_title(text.strip("#:")):
        return True
    if _is_bulleted(line) or text[0].isnumeric() or any(map(mentions_ingredient, cells)):
        return False
    words = cells[0].split()
    is_plain = sum(word.islower() for word in words) > 1
    is_worded = is_plain and not _INTRODUCTION_WORDS.isdisjoint(map(str.casefold, words))
    return is_worded or (
        text[-1] in ".!?" and text[0].isupper() and sum(map(str.islower, text.split())) > 1
    )


def _is_bulleted(line: str) -> bool:
    return bool(line) and _BULLET.sub("", line, count=1) != line.lstrip()


def _unbulleted(line: str) -> str:
    return _BULLET.sub("", line[:_LINE_LENGTH_MAX], count=1).strip()


def _depth(line: str) -> int:
    """Returns the indentation, to which a bullet adds one step."""
    indented = re.sub("^:", " ", line).expandtabs(4)
    return len(indented) - len(indented.lstrip()) + 2 * _is_bulleted(line)


def _is_wordy(text: str, words_max: int = _PLAIN_WORDS_MAX) -> bool:
    return sum(word.isalpha() and word.islower() for word in text.split()) > words_max


def _is_package(word: str) -> bool:
    return is_container(word) or words_of(word) in _GROCERY_PACKAGES


def _is_unit(text: str) -> bool:
    return is_fixed(text) or _is_package(text) or is_unspecific(text)


def _is_amount(cell: str) -> bool:
    unit = cell.lstrip("0123456789.,/¼½¾ ")
    if unit.casefold() in WHOLE_WORDS:
        return unit != cell
    return bool(_AMOUNT.fullmatch(cell)) and _is_unit(unit)


def _convert(item: StockItem, count: Fraction, unit: str, packing: Packing) -> QuantityBreakdown:
    """Works out an amount for an ingredient of which the bar knows no sizes yet."""
    unit = "" if unit.casefold() in WHOLE_WORDS else unit
    size = packing.size if packing.size and packing.size.base_unit == "ul" else None
    if size and kind_of(unit) == "carton" and not packing.per_case:
        return msgspec.structs.replace(_convert(item, count, "bottle", packing), unit="carton")
    if size and kind_of(unit) == "box" and size.base >= _BAG_IN_BOX_BASE and not packing.per_case:
        unit = "bag"
    if is_fixed(unit):
        measure = read_size("1", unit, ".").size
        is_known = measure is not None and measure.base_unit == "ul"
    elif is_case(unit):
        is_known = packing.per_case > 0
    else:
        is_known = is_unspecific(unit) or kind_of(unit) in _BOTTLES or (size and _is_package(unit))
    if not is_known:
        return QuantityBreakdown(count, unit, 0, None, _NO_VOLUME)
    packing = msgspec.structs.replace(packing, size=size or _ANY_SIZE)
    return work_out(item, count, unit, packing)


def split_number_word(name: str) -> tuple[Fraction, str] | None:
    """Splits `half a dozen eggs` into 6 and `eggs`. The number may also be part of a name."""
    words = name.split(" ")
    for end in range(min(len(words) - 1, _NUMBER_WORDS_MAX), 0, -1):
        tokens = tokenize(" ".join(words[:end]))
        with suppress(NumberError):
            number = read_number(tokens, 0)
            if number is not None and number.is_word and number.end == len(tokens):
                return number.value, " ".join(words[end:])
    return None


def _with_digits(name: str) -> str:
    """Writes `two bottles of gin` and `a six-pack` with digits, but leaves `Four Roses` alone."""
    if six := _SIX_PACK.search(name):
        before, after = name[: six.start()].strip(), name[six.end() :].strip()
        if before.isdecimal() or split_number_word(f"{before} packs"):
            before += " packs"
        name = f"{before} {after} 6-pack".strip()
    if (split := split_number_word(name)) is not None:
        unit, _, rest = split[1].partition(" ")
        if rest and (_is_package(unit) or is_fixed(unit)):
            return f"{format_amount_of(split[0])} {split[1]}"
    return name


def _stated(
    parts: list[QuantityBreakdown], unit: str, packing: Packing
) -> tuple[Fraction, ListUnit] | None:
    if len(parts) > 1:
        return None
    count = parts[0].count * (parts[0].per_case or 1) if parts else Fraction(1)
    is_measured = bool(parts) and is_fixed(parts[0].unit)
    size = read_size("1", parts[0].unit, ".").size if is_measured else packing.size
    if size and (is_measured or size.base_unit == "mg"):
        if size.base_unit == "mg":
            return count * Fraction(size.base, 1_000), "g"
        return Fraction(parts[0].quantity.base, 1_000), "ml"
    if parts and parts[0].quantity is _NO_VOLUME:
        return (count, "pack") if _is_package(parts[0].unit) else None
    if parts and "can" in {kind_of(unit), parts[0].unit}:
        return count, "can"
    if parts and kind_of(unit) == "bottle":
        return count, "bottle"
    return None


def awaits_number(name: str) -> bool:
    """Returns whether a number after this text belongs to the name, as in `Pimm's No. 3`."""
    return _ENDS_IN_NUMBER_SIGN.search(name) is not None


def _count_in(name: str) -> re.Match[str] | None:
    """Finds a count that cannot be part of the name or of a size."""
    for found in filter(None, (pattern.search(name) for pattern in _MARKED_COUNTS)):
        if awaits_number(name[: found.start(1)]):
            continue
        if found.lastindex == 1:
            return found
        # A `6 pack` holds six, but `1 pack` and `2 packs` count packages.
        counts_packages = found[1] == "1" or found[2].casefold().endswith("s")
        is_packing = not any(map(str.isnumeric, without_packing(found[0])))
        is_counted = _is_package(found[2]) or re.fullmatch(_PIECES, found[2], re.I)
        if is_counted and (counts_packages or not is_packing):
            return found
    return _PART_FIRST.match(name) if without_packing(name).lstrip(".")[:1].isnumeric() else None


def _bare_count_in(name: str) -> re.Match[str] | None:
    """Finds a number that may be a count or part of the name."""
    leading = None if set(words_of(name)[1:2]) & AFTER_A_NAME else _BARE_COUNT.match(name)
    return _BRACKETED_COUNT.search(name, 1) or leading


def _level(found: re.Match[str], packing: Packing, convert: Converter) -> QuantityBreakdown:
    count, unit = split_amount(found[1] or "1/2")
    if unit == "%":
        count, unit = count / 100, ""
    return convert(count, unit or "bottle", packing)


def _amount(
    amounts: RowAmounts,
    at: int,
    name: str,
    counted: re.Match[str] | None,
    level: re.Match[str] | None,
) -> tuple[list[QuantityBreakdown], str, Packing]:
    """Like `RowAmounts.read`, with the count and the level that stood beside the name."""
    convert = partial(_convert, msgspec.structs.replace(_NEW_ITEM, is_imperial=amounts.is_imperial))
    parts, unit, packing = amounts.read(at, name, "bottle", convert)
    if counted:
        usual = "case" if packing.is_multipack else ""
        unit = unit or (counted.lastindex == 2 and counted[2]) or usual
        parts = [convert(split_amount(counted[1])[0], unit, packing)]
    elif not parts and packing.is_multipack:
        parts = [convert(Fraction(1), "case", packing)]
    if level and not any(part.quantity is _NO_VOLUME for part in parts):
        counts = [part.count * (part.per_case or 1) for part in parts]
        if counts not in ([], [1]) or (not counts and _bare_count_in(without_packing(name))):
            raise AmbiguousAmount("amount", "has a level, which may be of one bottle or of each")
        parts = [_level(level, packing, convert)]
    return parts, unit, packing


def _bottle(
    table: MappedTable, amounts: RowAmounts, rooms: Rooms, at: int, name: str
) -> ListedBottle:
    name = _NUMBER_TIMES_SIZE.sub(r"\1 ", name)
    if level := _LEVEL.search(name):
        name = name[: level.start()].rstrip(",")
    stated = _PERCENT.search(name)
    abv = table.cell("abv", at) or (stated[1] if stated else "")
    has_abv_column = bool(table.mapping.rows and table.cell("abv", at))
    percentage = table.cell("abv", at) or (stated[0] if stated else "")
    counted = None
    name = name if amounts.filled(at) else _with_digits(name)
    if not amounts.filled(at) and (counted := _count_in(name)):
        name = name[: counted.start()] + name[counted.end() :]
    try:
        parts, unit, packing = _amount(amounts, at, name, counted, level)
    except AmbiguousAmount:
        parts = [QuantityBreakdown(Fraction(1), "", 0, None, _NO_VOLUME)]
        name, unit, packing = without_packing(name), "", Packing()
    amount_unknown = any(part.count and part.quantity is _NO_VOLUME for part in parts)
    sizes = (packing.size, *(part.size for part in parts))
    size = next((x.base for x in sizes if x and x.base_unit == "ul" and x is not _ANY_SIZE), None)
    bottles = sum(part.count * (part.per_case or 1) for part in parts if part.size is _ANY_SIZE)
    volume = sum(part.quantity.base for part in parts if part.size is not _ANY_SIZE)
    count = (
        bottles + Fraction(volume, size or volume or 1) if parts and not amount_unknown else None
    )
    if packing != Packing() and without_packing(name) != plain_characters(name):
        name = without_packing(name)
    if stated and parse_abv(stated[1]):  # `0.0%` is part of the name of an alcohol-free version.
        name = _PERCENT.sub(" ", name)
    name = clean_text(" ".join(name.split()), length_max=NAME_LENGTH_MAX)
    bare = None if parts and not (level and amount_unknown) else _bare_count_in(name)
    amount_texts = (unit, *(column.values[at] for column in amounts.filled(at)))
    units = (kind_of(unit), *(part.unit for part in parts))
    return ListedBottle(
        table.rows[at].number,
        name,
        Fraction(bare[1]) if bare else count,
        size or volume or None,
        parse_abv(abv) if abv else None,
        says_bottle=not _BOTTLES.isdisjoint(units),
        says_pieces=any(map(_ENDS_IN_PIECES.search, amount_texts)),
        says_can="can" in units,
        says_carton=any(part.unit == "carton" and not part.per_case for part in parts),
        amount_unknown=amount_unknown,
        is_weighed=packing.size is not None and packing.size.base_unit == "mg",
        abv_is_unlabelled=not has_abv_column and percentage.rstrip(")").endswith("%"),
        count_may_be_name=bare is not None,
        size_is_total=size is None and volume > 0,
        room=rooms.of(at),
        categories=(table.cell("variety", at), *rooms.of(at)[1:]),
        stated=_stated(parts, unit, packing),
    )
