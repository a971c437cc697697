"""Maps a table's columns to fields, for menus, stocktakes and deliveries.

The user's mapping takes precedence. Then a column whose cells can be read as the field beats one
whose cells cannot, an exact header beats a partial one, and a filled column beats an empty one. A
unit in a header applies to the whole column. `column_fit` suggests columns for the fields that no
header names. Any remaining ambiguity becomes a question, whose answers are mappings that the user
can send with the next upload.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import cached_property
from typing import Final, Literal

import msgspec

from bitebyte.domain.kernel.allergens import ALLERGENS
from bitebyte.files.money.decimal_numbers import DecimalSign
from bitebyte.files.money.prices import names_currency
from bitebyte.files.tables.cell_kinds import (
    CellTest,
    is_flag_word,
    mentions_ingredient,
    sample_of,
    share,
)
from bitebyte.files.tables.headers import (
    BEFORE_TAX,
    HEADER_LENGTH_MAX,
    MONEY_SCALES,
    UNIT_WORDS,
    WITH_TAX,
    Heading,
    Words,
    allergen_in,
    hint_in,
    read_heading,
    without,
    words_of,
)
from bitebyte.files.tables.sheets import CellMarks, Row, SheetError
from bitebyte.files.text.printable import printable

COLUMNS_MAX: Final = 300
"""A till's export has about forty columns, plus six for each location."""
IGNORE: Final = "ignore"
SIZE_PRICE: Final = "size_price"
"""Maps a column to `price`, as the price of one size."""
PLAIN_SIZE: Final = "Regular"
_SAMPLES_MAX: Final = 3
_SAMPLE_LENGTH_MAX: Final = 40
_QUOTED_MAX: Final = 6

Holds = Literal["text", "flag", "money", "quantity", "number"]
QuestionKind = Literal[
    "missing", "clash", "unsure", "stock", "decimal", "value", "sheet", "unreadable"
]
Urgency = Literal["blocks", "needs_confirmation", "optional"]
"""A file cannot be read while a question `blocks`. A person must also answer one that
`needs_confirmation`, but a program that sends the file unattended gets its result."""


class MappingError(ValueError):
    """The user's mapping is invalid. The message says what is allowed."""


class MappingOverrides(msgspec.Struct, frozen=True):
    """The user's choices about how a file is read."""

    columns: tuple[str, ...] = ()
    """Each entry is `HEADER=FIELD` or `HEADER=FIELD:UNIT`. `#3` means the third column.
    An entry may also be one of the `corrections`."""
    decimal: DecimalSign | None = None
    sheet: int | None = None
    """The sheet's position in the workbook, starting at 1."""
    header_row: int | None = None
    """0 if the table has no header."""


class Field(msgspec.Struct, frozen=True):
    """A field that columns can be mapped to."""

    name: str
    meanings: tuple[str, ...]
    """The header meanings that match this field, best first. `a|b` rank equally."""
    holds: Holds = "text"
    is_vital: bool = False
    """Whether a partly matching header prompts a question instead of being ignored."""
    repeats: bool = False
    """Whether several columns may map to this field."""
    reads: CellTest | None = None
    """Tests whether a cell can be a value of this field. None accepts any text."""


class Column(msgspec.Struct, dict=True, eq=False):
    """A table column, with its values and the field that it is mapped to."""

    number: int
    """The column's position, starting at 1."""
    header: str
    heading: Heading
    values: list[str]
    """One value per row, with surrounding whitespace removed."""
    field: str = ""
    """Empty if the column is ignored."""
    unit: str = ""
    """The unit of all its values: a measure, a currency, one of `MONEY_SCALES`, or the allergen
    that they mark."""
    is_stated: bool = False
    size: str = ""
    """The size whose prices the column holds, if any."""
    headers: frozenset[tuple[int, ...]] = frozenset({()})
    """The header rows that have this column, each as the positions of its columns."""

    @property
    def filled(self) -> list[str]:
        return [value for value in self.values if value]

    @cached_property
    def evidence(self) -> list[str]:
        """The cells by which the column is judged."""
        return sample_of(self.values)

    @cached_property
    def hint(self) -> str:
        """The field that the header suggests, unless its meaning is certain."""
        return "" if self.heading.name and not self.heading.qualifier else hint_in(self.header)

    def mostly(self, test: CellTest) -> bool:
        return share(self.evidence, test) > 0.5

    def refused_by(self, field: Field) -> str:
        """Returns a cell that the field cannot read, if most are like it. A single one may be a
        typo, so it counts only if it is clearly something else."""
        refused = [cell for cell in self.evidence if field.reads and not field.reads(cell)]
        if 2 * len(refused) <= len(self.evidence):
            return ""
        is_clear = len(refused) > 1 or is_flag_word(refused[0]) or mentions_ingredient(refused[0])
        return refused[0] if is_clear else ""

    @property
    def samples(self) -> list[str]:
        """The first few distinct values."""
        first = list(dict.fromkeys(self.filled))[:_SAMPLES_MAX]
        return [printable(" ".join(value[:_SAMPLE_LENGTH_MAX].split())) for value in first]

    @property
    def quoted(self) -> str:
        """The column's name for use in messages."""
        return f"“{self.header}”" if self.header else f"column {self.number}"

    @property
    def size_name(self) -> str:
        """The name of the size, if this is one of several columns of prices."""
        label = self.heading.label or self.header
        if self.money_unit:
            label = label.rpartition("(")[0].strip(" )")
        return self.size or label or f"Size {self.number}"

    @property
    def money_unit(self) -> Words:
        """The currency or scale that follows a size, as in `Glass price ($)`."""
        size, _, last = (self.heading.label or self.header).rpartition("(")
        words = words_of(last)
        is_money = words in MONEY_SCALES or names_currency("".join(words))
        return words if size and is_money and words not in UNIT_WORDS else ()


class Answer(msgspec.Struct, frozen=True):
    """One answer to a question, which maps the columns in `numbers` to `field`."""

    field: str
    numbers: tuple[int, ...]
    stated: MappingOverrides


class Question(msgspec.Struct, frozen=True):
    """An ambiguity that the user must resolve."""

    kind: QuestionKind
    field: str
    numbers: tuple[int, ...]
    """The numbers of the columns concerned."""
    message: str
    answers: tuple[Answer, ...]
    urgency: Urgency
    value: str = ""
    """The cell's text that a `value` question is about."""

    @property
    def blocks(self) -> bool:
        return self.urgency == "blocks"


class TableSource(msgspec.Struct, frozen=True):
    """The place of a table in its file."""

    sheets: tuple[str, ...] = ()
    """The names of a workbook's sheets."""
    sheet: int | None = None
    header_row: int = 0
    top_rows: Sequence[Row] = ()
    """The rows that can be chosen as the header."""


class TableRefused(SheetError):
    """A table was found, but is usable only with another sheet, header row or mapping."""

    def __init__(self, row: int, message: str, mapping: TableMapping) -> None:
        super().__init__(row, message)
        self.mapping = mapping


class Layout(msgspec.Struct, frozen=True):
    """The fields and mapping rules of one kind of table."""

    fields: tuple[Field, ...]
    needed: tuple[str, ...]
    """The fields that distinguish the header row from titles and from other sheets."""
    settle: Callable[[TableMapping], None]
    """Maps the columns, using `TableMapping.choose` and the rules for this kind of table."""
    takes_net_prices: bool = False
    sheet_words: frozenset[Words] = frozenset()
    """The words that mark a workbook's sheet as this kind of table."""

    @property
    def is_menu(self) -> bool:
        return "product" in self.needed

    def field(self, name: str) -> Field:
        return next(field for field in self.fields if field.name == name)


class TableMapping:
    """The mutable column mapping of one table, and its open questions."""

    def __init__(self, layout: Layout, columns: list[Column], units: Iterable[str] = ()) -> None:
        self.layout = layout
        self.columns = columns
        self.questions: list[Question] = []
        self.rows: list[Row] = []
        """The corrected data rows."""
        self.source = TableSource()
        self.item_answers: dict[tuple[int, str], str] = {}
        """The user's `item_corrections`, for a field that splits its lists further."""
        self._units = UNIT_WORDS | {words_of(unit): unit for unit in units}
        self.is_export = any(column.heading.meaning == "handle" for column in columns) or (
            len({column.heading.meaning for column in columns} & _OF_EXPORTS) > 1
        )
        """Whether a till or web shop exported the file. These add location names to headers."""

    @property
    def is_blocked(self) -> bool:
        return any(question.blocks for question in self.questions)

    def marked_cells(self, at: int) -> Iterator[tuple[Column, CellMarks]]:
        """Yields the cells of row `at` that have marks."""
        marks = self.rows[at].marks
        return ((self.columns[x], marks[x]) for x in sorted(marks) if x < len(self.columns))

    def of(self, field: str) -> list[Column]:
        """Returns the columns that are mapped to this field."""
        return [column for column in self.columns if column.field == field]

    def free(self, *meanings: str) -> list[Column]:
        """Returns the unmapped columns with these meanings, except those that the user ignores."""
        return [
            column
            for column in self.columns
            if column.heading.meaning in meanings and not column.field and not column.is_stated
        ]

    def is_asked(self, field: str) -> bool:
        return any(question.field == field for question in self.questions)

    def is_open(self, field: str) -> bool:
        """Returns whether the field has neither a column nor a question."""
        return not self.of(field) and not self.is_asked(field)

    def spare(self) -> list[Column]:
        """Returns the columns with values that are not mapped, ignored or asked about."""
        asked = {number for question in self.questions for number in question.numbers}
        return [
            column
            for column in self.of("")
            if not column.is_stated and column.number not in asked and column.evidence
        ]

    def assign(self, column: Column, field: str) -> None:
        """Maps the column to the field, taking its unit from the header."""
        column.field = field
        holds = self.layout.field(field).holds
        # `Cost (cents, net)` is still in cents after the user has mapped it to the price.
        words = column.heading.qualifier or (() if column.heading.name else words_of(column.header))
        words = tuple(word for word in words if word != field)  # `amount` is also a vague measure.
        parts = [(word,) for word in words if holds == "quantity" or (word,) in MONEY_SCALES]
        if field == "size":  # In `Bottle (ml)`, the measure comes after the thing measured.
            parts.reverse()
        units = (self.read_unit(one, holds) for one in (words, *parts, column.money_unit))
        column.unit = column.unit or next(filter(None, units), "")

    def unit_of(self, column: Column, field: str) -> str | None:
        """Returns the header's unit for this field, or None if its qualifier is not a unit."""
        return self.read_unit(column.heading.qualifier, self.layout.field(field).holds)

    def read_unit(self, words: Words, holds: Holds) -> str | None:
        """Returns the unit that the words name: "" if there are no words, None if not a unit."""
        if holds == "money" and self.layout.takes_net_prices:
            words = without(words, BEFORE_TAX | WITH_TAX)
        if not words or (holds == "number" and set(words) <= {"%", "vol"}):
            return ""
        if holds == "quantity":
            return self._units.get(words)
        if holds != "money":
            return None
        if words in MONEY_SCALES:
            return MONEY_SCALES[words]
        signs = [word for word in ("".join(words), *words) if names_currency(word)]
        if signs and words not in self._units:
            if signs[0] == "".join(words) or len(signs) == len(words) + 1:
                return signs[0]
            scale = MONEY_SCALES.get(tuple(word for word in words if word != signs[0]))
            return scale and f"{scale} {signs[0]}"
        return None

    def choose(
        self,
        name: str,
        *,
        fits: Callable[[Column], bool] = lambda _: True,
        together: Callable[[list[Column]], bool] = lambda _: False,
    ) -> None:
        """Maps an unmapped field to the best column that `fits`, or asks if that is ambiguous.
        `together` tells whether to suggest all of several equally good columns."""
        field = self.layout.field(name)
        if self.of(name):
            return
        ranks = {
            column.number: (
                not self._is_exact(column, field),
                not column.filled,
                tier,
                bool(column.heading.label),
            )
            for tier, meanings in enumerate(field.meanings)
            for column in self.free(*meanings.split("|"))
            if fits(column) and (field.is_vital or self._is_exact(column, field))
            if not column.refused_by(field)
        }
        if not ranks:
            return
        first = min(ranks.values())
        best = [self.columns[number - 1] for number in sorted(ranks) if ranks[number] == first]
        is_partial, is_empty = first[:2]
        if is_partial and is_empty:
            return
        if field.repeats and not is_partial and all(one.heading.is_numbered for one in best[1:]):
            every = self.free(*{column.heading.meaning for column in best})
            for column in every:
                if column is best[0] or (column.heading.is_numbered and fits(column)):
                    self.assign(column, name)
            return
        best = _without_copies(_by_own_name(best, name))
        if len(best) > 1:
            self.ask_which(name, best, together=together(best))
        elif is_partial:
            self.ask_whether(name, best)
        else:
            self.assign(best[0], name)

    def _is_exact(self, column: Column, field: Field) -> bool:
        heading = column.heading
        if heading.is_numbered and not field.repeats:
            return False
        if self.unit_of(column, field.name) is not None:
            return True
        if field.holds in {"text", "flag"} and heading.is_bracketed:
            return True
        is_location = self.is_export and heading.is_leading and heading.meaning in _BY_LOCATION
        if not is_location or without(heading.qualifier, BEFORE_TAX) != heading.qualifier:
            return False
        return field.holds != "money" or column.header.endswith("]")

    def ask_which(
        self,
        field: str,
        columns: Sequence[Column],
        urgency: Urgency = "blocks",
        *,
        together: bool = False,
    ) -> None:
        """Asks which column is the field, also offering all of them if the field repeats. With
        `together`, that is the suggestion."""
        each = [answer_for(field, [one]) for one in columns[:_QUOTED_MAX]]
        every = [answer_for(field, columns)] if self.layout.field(field).repeats else []
        answers = [*(every + each if together else each + every), answer_for(IGNORE, columns)]
        message = f"which column should be read as `{field}`: {quote_columns(columns, 'or')}?"
        self.ask("clash", field, columns, message, answers, urgency)

    def ask_about_unreadable(self, name: str, others: Sequence[Column], urgency: Urgency) -> None:
        """Asks about a column whose header names the field, but most of whose cells are something
        else. `others` are offered in its place."""
        field = self.layout.field(name)
        meanings = "|".join(field.meanings).split("|")
        for column in self.spare():
            is_named = column.heading.meaning in meanings and self._is_exact(column, field)
            if is_named and not self.is_asked(name) and (cell := column.refused_by(field)):
                cell = printable(" ".join(cell[:_SAMPLE_LENGTH_MAX].split()))
                answers = [answer_for(name, [other]) for other in others[:_QUOTED_MAX]]
                answers += [answer_for(IGNORE, [column]), answer_for(name, [column])]
                message = (
                    f"most cells of {column.quoted}, such as `{cell}`, cannot be read as the"
                    f" {name}: ignore the column, or use it and correct them"
                )
                self.ask("unreadable", name, [column], message, answers, urgency, cell)

    def ask_whether(
        self, target: str, columns: Sequence[Column], *others: str, urgency: Urgency = "blocks"
    ) -> None:
        """Asks whether the columns together are `target`, one of `others`, or to be ignored. A
        target is a field, perhaps with a unit: `amount:cl`."""
        answers = [answer_for(name, columns) for name in (target, *others, IGNORE)]
        values = f" ({', '.join(samples)})" if (samples := columns[0].samples) else ""
        offered = " or ".join(f"`{name}`" for name in (target, *others))
        message = f"should {quote_columns(columns)}{values} be read as {offered}, or ignored?"
        self.ask(
            "stock" if target == "stock" else "unsure", target, columns, message, answers, urgency
        )

    def ask_meanings(
        self,
        column: Column,
        field: str,
        values: Iterable[str],
        *meanings: str,
        scope: str = ":",
        likely: Callable[[str], str | None] = lambda _: None,
    ) -> None:
        """Asks once for each of these values which of `meanings` it has. `scope` is the kind of
        correction that answers. If the column is mapped, the rows can be skipped instead."""
        numbers, prefix = (column.number,), f"#{column.number}{scope}"
        short = (text for text in values if len(text) <= _SAMPLE_LENGTH_MAX and text.isprintable())
        for value in list({text.casefold(): text for text in short}.values())[:_QUOTED_MAX]:
            answers = [
                Answer(meaning, numbers, MappingOverrides((f"{prefix}{value}={meaning}",)))
                for meaning in sorted(meanings, key=lambda meaning: meaning != likely(value))
            ]
            answers.append(answer_for(IGNORE, [column]))
            message = f"what does `{value}` in {column.quoted} mean?"
            urgency = "optional" if column.field else "blocks"
            self.ask("value", field, [column], message, answers, urgency, value)

    def require(self, field: str, likely: Sequence[Column] = ()) -> None:
        """Asks for the field's column if it is unmapped, offering the `likely` ones or else any."""
        if not self.is_open(field):
            return
        unused = likely or [one for one in self.columns if not one.field and one.filled]
        among = f". Is it {quote_columns(unused, 'or')}?" if unused else ""
        message = f"the column is missing: no header means {field}{among}"
        answers = [answer_for(field, [one]) for one in unused[:_QUOTED_MAX]]
        if likely:
            answers.append(answer_for(IGNORE, likely))
        self.ask("missing", field, likely[:1], message, answers, "blocks")

    def ask(
        self,
        kind: QuestionKind,
        field: str,
        columns: Sequence[Column],
        message: str,
        answers: Iterable[Answer],
        urgency: Urgency,
        value: str = "",
    ) -> None:
        numbers = tuple(column.number for column in columns)
        self.questions.append(
            Question(kind, field, numbers, message, tuple(answers), urgency, value)
        )

    def ask_decimal_sign(self, column: Column, value: str) -> None:
        """Asks, once per table, for the decimal separator of a number such as `1.500`."""
        if all(question.kind != "decimal" for question in self.questions):
            signs: tuple[DecimalSign, ...] = ("point", "comma")
            answers = [Answer(sign, (), MappingOverrides(decimal=sign)) for sign in signs]
            message = (
                f"{column.quoted} has `{printable(value[:_SAMPLE_LENGTH_MAX])}`: is the decimal"
                " separator of this file a point or a comma?"
            )
            # Not blocking: the affected rows have errors and can be skipped.
            self.ask("decimal", column.field, [column], message, answers, "optional")


def answer_for(field: str, columns: Sequence[Column], among: Sequence[Column] = ()) -> Answer:
    """Maps `columns` to `field`. The other columns `among` them are restated, so that they stay."""
    kept = (f"#{x.number}={x.field}" for x in among if x not in columns and not x.is_stated)
    stated = MappingOverrides((*(f"#{column.number}={field}" for column in columns), *kept))
    return Answer(field, tuple(column.number for column in columns), stated)


def quote_columns(columns: Sequence[Column], conjunction: str = "and") -> str:
    return f" {conjunction} ".join(column.quoted for column in columns[:_QUOTED_MAX])


_OF_EXPORTS: Final = frozenset({"sku", "barcode", "parent", "option name", "archived"})
_BY_LOCATION: Final = frozenset({"price", "stock", "count", "available"})


def map_columns(
    layout: Layout,
    columns: list[Column],
    stated: MappingOverrides,
    units: Iterable[str] = (),
    item_answers: dict[tuple[int, str], str] | None = None,
) -> TableMapping:
    """Maps a table's columns. `units` are the bar's custom units. Raises MappingError."""
    mapping = TableMapping(layout, columns, units)
    mapping.item_answers = item_answers or {}
    for statement in stated.columns:
        _state(mapping, statement)
    for field in layout.fields:
        if len(twice := mapping.of(field.name)) > 1 and not field.repeats:
            raise MappingError(
                f"{twice[0].quoted} and {twice[1].quoted} cannot both be the {field.name}"
            )
    layout.settle(mapping)
    return mapping


def new_column(number: int, header: str, values: list[str], unit: str = "") -> Column:
    """Creates an unmapped column. `unit` comes from a row of units below the header, if any."""
    heading = read_heading(f"{header} ({unit})" if unit else header)
    return Column(number, printable(header[:HEADER_LENGTH_MAX]), heading, values)


def _state(mapping: TableMapping, statement: str) -> None:
    header, equals, target = (part.strip() for part in statement.rpartition("="))
    name, _, unit = (part.strip() for part in target.partition(":"))
    names = [field.name for field in mapping.layout.fields]
    shown = printable(statement[:HEADER_LENGTH_MAX])
    if not equals or name not in {*names, IGNORE}:
        raise MappingError(
            f"`{shown}` must be a header, `=` and one of {', '.join(names)} or {IGNORE}"
        )
    columns = [one for one in mapping.columns if header == f"#{one.number}"] or [
        one for one in mapping.columns if header and one.header.casefold() == header.casefold()
    ]
    if len(columns) != 1:
        headers = ", ".join(one.quoted for one in mapping.columns[: 4 * _QUOTED_MAX])
        raise MappingError(
            f"`{shown}` must name one column, by its header or its number such as `#2`; the file"
            f" has {headers}"
        )
    (column,) = columns
    column.is_stated, column.field, column.unit, column.size = True, "", "", ""
    if name == IGNORE:
        return
    if name == SIZE_PRICE:
        is_plain = (
            column.heading.name == words_of(column.header) and column.heading.meaning == "price"
        )
        name, column.size = (
            "price",
            printable(unit) or (PLAIN_SIZE if is_plain else column.size_name),
        )
    elif name == "allergen":
        column.unit = unit.casefold() or allergen_in(column.header)
        if column.unit not in ALLERGENS:
            raise MappingError(f"`{shown}` must end in `:` and one of {', '.join(ALLERGENS)}")
    elif (name, unit) == ("abv", "proof"):
        column.unit = unit
    elif unit:
        is_recipe = name == "ingredient" and mapping.layout.is_menu
        holds = "quantity" if is_recipe else mapping.layout.field(name).holds
        column.unit = mapping.read_unit(words_of(unit), holds) or ""
        if not column.unit:
            raise MappingError(
                f"`{shown}` must end in a unit of the field: a measure such as `cl` for an amount;"
                " a currency, `cents` or `thousands` for a price"
            )
    mapping.assign(column, name)


def _by_own_name(columns: list[Column], field: str) -> list[Column]:
    """Prefers a header equal to the field's name, such as `product` over `name`. Price is an
    exception, because `Price` next to `Selling price` is often the cost."""
    own = [one for one in columns if one.header.casefold() == field and field != "price"]
    return own or columns


def _without_copies(columns: list[Column]) -> list[Column]:
    """Reduces columns with identical values to one, since the choice makes no difference."""
    first = columns[0]
    is_same = all(one.values == first.values for one in columns)
    has_unit = any(one.heading.qualifier in UNIT_WORDS | MONEY_SCALES for one in columns)
    return [first] if is_same and first.values and not has_unit else columns
