"""Parses and serialises product details in menu files, as JSON fields or as table cells.

    "glass": "coupe", "method": "shake", "abv_permille": 245, "tags": ["sour"],
    "allergens": ["eggs"], "hours": [{"days": ["fri", "sat"], "from": "18:00", "until": "02:00"}],
    "translations": [{"locale": "de", "name": "...", "description": "..."}],
    "source": "...", "photo_credit": "...", "not_in_drink": [{"name": "egg", "quote": "..."}]

Cells look like `24.5`, `sour; classic` or `fri sat 18:00-02:00`. Tables lack the last four.
The JSON field `garnish` is the column `garnish_text`, because the column `garnish` marks a line.
"""

import re
from collections.abc import Callable, Mapping, Sequence
from fractions import Fraction
from typing import Annotated, Any, Final, Literal

import msgspec
from msgspec.structs import astuple, replace

from bitebyte.domain.kernel.languages import is_language_tag
from bitebyte.domain.kernel.limits import DESCRIPTION_LENGTH_MAX, NAME_LENGTH_MAX
from bitebyte.domain.kernel.names import TextError, clean_text
from bitebyte.domain.menu.product_details import (
    ABV_PERMILLE_MAX,
    METHOD_LENGTH_MAX,
    NO_DETAILS,
    NOT_IN_DRINK_MAX,
    PHOTO_CREDIT_LENGTH_MAX,
    QUOTE_LENGTH_MAX,
    SOURCE_LENGTH_MAX,
    TAG_LENGTH_MAX,
    WORDS_LENGTH_MAX,
    DetailsChange,
    ProductDetails,
    QuotedFood,
    Translation,
    UnfinishedLine,
    WeeklyHours,
    change_details,
    details_error,
)
from bitebyte.files.menus.allergen_cells import INCOMPLETE, listed_allergens
from bitebyte.files.menus.json_fields import DetailsError, ExactFields, Fields, read_value
from bitebyte.files.money.decimal_numbers import without_exponent
from bitebyte.files.tables.columns import NONE, NONE_WORDS
from bitebyte.files.tables.corrections import list_items
from bitebyte.measures.characters import plain_characters

DAYS: Final = ("mon", "tue", "wed", "thu", "fri", "sat", "sun")
DETAIL_COLUMNS: Final = ("glass", "method", "abv", "tags", "allergens", "hours", "garnish_text")

EITHER: Final = " or "
"""Joins the two readings of an ambiguous ABV."""
_SHARE: Final = re.compile(r"0[.,][0-9]+")
_PERCENT: Final = re.compile(
    r"([0-9]{1,3}(?:[.,][0-9]{0,20})?|[.,][0-9]{1,20})(?:( proof)| ?%?(?: ?(?:vol\.?|abv))?)", re.I
)
_CLOCK: Final = re.compile(r"([01][0-9]|2[0-3]):([0-5][0-9])")
_SPAN: Final = re.compile(r"((?:[a-z]{3} )+)([0-9:]{5}) ?[-–] ?([0-9:]{5})")


Abv = Annotated[int, msgspec.Meta(ge=0, le=ABV_PERMILLE_MAX)] | Literal["none"] | None
_Quote = Annotated[str, msgspec.Meta(max_length=QUOTE_LENGTH_MAX)]


class _Hours(ExactFields, frozen=True):
    days: tuple[str, ...]
    start: str = msgspec.field(name="from")
    until: str


class _Translation(ExactFields, frozen=True, omit_defaults=False):
    locale: str
    name: str
    description: str = ""


class _Food(ExactFields, frozen=True):
    name: _Quote
    quote: _Quote


class _Details(Fields, frozen=True):
    """The details as they are written. None leaves one unchanged."""

    glass: str | None = None
    method: str | None = None
    garnish: str | None = None
    abv_permille: Abv = None
    tags: tuple[str, ...] | None = None
    allergens: tuple[str, ...] | None = None
    hours: tuple[_Hours, ...] | None = None
    translations: tuple[_Translation, ...] | None = None
    source: str | None = None
    photo_credit: str | None = None
    not_in_drink: Annotated[tuple[_Food, ...], msgspec.Meta(max_length=NOT_IN_DRINK_MAX)] | None = (
        None
    )


DETAIL_FIELDS: Final = _Details.__struct_fields__


def read_details(
    fields: Mapping[str, Any], unfinished_lines: Sequence[UnfinishedLine] | None = None
) -> DetailsChange | None:
    """Parses a product's JSON detail fields, or returns None if absent. Raises DetailsError."""
    said: _Details = read_value({name: fields.get(name) for name in DETAIL_FIELDS}, _Details)
    said = replace(said, allergens=said.allergens and listed_allergens(said.allergens))
    change = replace(_change_of(said), unfinished_lines=_each(unfinished_lines, _clean_line))
    return None if change == DetailsChange() else change


def _change_of(said: _Details) -> DetailsChange:
    """Validates the details. Raises DetailsError."""
    allergens = said.allergens
    change = DetailsChange(
        glass=_text("glass", said.glass, WORDS_LENGTH_MAX),
        method=_method(said.method),
        garnish=_text("garnish", said.garnish, WORDS_LENGTH_MAX),
        abv_permille=None if said.abv_permille == NONE else said.abv_permille,
        clears_abv=said.abv_permille == NONE,
        tags=_each(said.tags, _tag),
        allergens=allergens and tuple(x for x in allergens if x not in {INCOMPLETE, NONE}),
        has_partial_allergens=INCOMPLETE in (allergens or ()),
        hours=_each(said.hours, lambda span: parse_hours(span.days, span.start, span.until)),
        translations=_each(said.translations, _translation),
        source=_text("source", said.source, SOURCE_LENGTH_MAX),
        photo_credit=_text("photo_credit", said.photo_credit, PHOTO_CREDIT_LENGTH_MAX),
        not_in_drink=_each(said.not_in_drink, _quoted_food),
    )
    if fault := details_error(change_details(NO_DETAILS, change)):
        raise DetailsError(*fault)
    return change


def _allergen_items(details: ProductDetails) -> tuple[str, ...]:
    return (*details.allergens, INCOMPLETE) if details.has_partial_allergens else details.allergens


def write_details(details: ProductDetails) -> dict[str, Any]:
    """The inverse of `read_details`. Empty fields are omitted."""
    written = _Details(
        glass=details.glass,
        method=details.method,
        garnish=details.garnish,
        abv_permille=details.abv_permille,
        tags=details.tags,
        allergens=_allergen_items(details),
        hours=tuple(
            _Hours(tuple(days_of(span)), clock_of(span.from_minute), clock_of(span.until_minute))
            for span in details.hours
        ),
        translations=tuple(_Translation(*astuple(x)) for x in details.translations),
        source=details.source,
        photo_credit=details.photo_credit,
        not_in_drink=tuple(_Food(food.name, food.quote) for food in details.not_in_drink),
    )
    fields = msgspec.json.decode(msgspec.json.encode(written))
    return {name: value for name, value in fields.items() if value not in ("", [])}


def days_of(span: WeeklyHours) -> list[str]:
    return [DAYS[day] for day in span.days]


def read_cells(
    cells: dict[str, str], allergen_scope: tuple[str, ...] | None = None
) -> DetailsChange | None:
    """Parses a product's detail cells, keyed by column; returns None if there are no such columns.
    An empty cell clears the detail, except for allergens and ABV, which only `none` clears.
    Raises DetailsError."""
    if not cells:
        return None
    said = _Details(
        glass=_unwrapped(cells.get("glass")),
        method=cells.get("method"),
        garnish=_text("garnish_text", _unwrapped(cells.get("garnish_text")), WORDS_LENGTH_MAX),
        abv_permille=read_abv(cells.get("abv", "")),
        tags=_parts(cells.get("tags")),
        allergens=tuple(list_items(cells.get("allergens", ""))) or None,
        hours=_each(_parts(cells.get("hours")), _span),
    )
    return replace(_change_of(said), allergen_scope=allergen_scope)


def write_cells(details: ProductDetails) -> dict[str, str]:
    """The inverse of `read_cells`."""
    return {
        "glass": details.glass,
        "method": details.method,
        "garnish_text": details.garnish,
        "abv": abv_cell(details.abv_permille),
        "tags": "; ".join(details.tags),
        "allergens": "; ".join(_allergen_items(details)),
        "hours": "; ".join(
            f"{' '.join(days_of(span))} {clock_of(span.from_minute)}-{clock_of(span.until_minute)}"
            for span in details.hours
        ),
    }


def abv_cell(permille: int | None) -> str:
    return "" if permille is None else f"{permille // 10}.{permille % 10}".removesuffix(".0")


def _tag(text: str) -> str:
    tag = _text("tags", text, TAG_LENGTH_MAX) or ""
    if not tag or ";" in tag:
        raise DetailsError("tags", "must be words without a semicolon")
    return tag


def parse_hours(days: Sequence[str], start: str, until: str) -> WeeklyHours:
    """Parses a weekly time span. Raises DetailsError."""
    if not days or not set(days) <= set(DAYS):
        raise DetailsError("hours", f"must be on days among {', '.join(DAYS)}")
    numbers = tuple(sorted({DAYS.index(day) for day in days}))
    return WeeklyHours(numbers, _minute(start), _minute(until))


def _translation(said: _Translation) -> Translation:
    if not is_language_tag(said.locale):
        raise DetailsError("translations", "must say a language, such as `de` or `zh-CN`")
    if not (name := _text("translations", said.name, NAME_LENGTH_MAX)):
        raise DetailsError("translations", "must have a name")
    description = _text("translations", said.description, DESCRIPTION_LENGTH_MAX)
    return Translation(said.locale, name, description or "")


def _quoted_food(food: _Food) -> QuotedFood:
    """The texts must stay exactly as they are to match the method, so they are only validated."""
    if not all(
        _text("not_in_drink", x, QUOTE_LENGTH_MAX, allows_newlines=True) for x in astuple(food)
    ):
        raise DetailsError("not_in_drink", "must have a name and a quote")
    return QuotedFood(food.name, food.quote)


def _each[T, R](items: Sequence[T] | None, parse: Callable[[T], R]) -> tuple[R, ...] | None:
    return None if items is None else tuple(map(parse, items))


def _parts(cell: str | None) -> tuple[str, ...] | None:
    return None if cell is None else tuple(filter(None, map(str.strip, cell.split(";"))))


def _clean_line(line: UnfinishedLine) -> UnfinishedLine:
    amount = _text("unfinished_lines", line.amount, NAME_LENGTH_MAX)
    return replace(line, amount=amount)


def _steps(text: str) -> list[str]:
    return [step for line in text.splitlines() if (step := line.replace("\t", " ").strip())]


def _unwrapped(cell: str | None) -> str | None:
    return cell and " ".join(_steps(cell))


def _method(text: str | None) -> str | None:
    """Validates a method. Line breaks are kept, but not indentation or blank lines."""
    steps = text and "\n".join(_steps(text))
    return _text("method", steps, METHOD_LENGTH_MAX, allows_newlines=True)


def _text(
    field: str, text: str | None, length_max: int, *, allows_newlines: bool = False
) -> str | None:
    if text is None:
        return None
    try:
        return clean_text(
            text, length_max=length_max, is_empty_allowed=True, allows_newlines=allows_newlines
        )
    except TextError as error:
        raise DetailsError(field, str(error)) from None


def abv_percentages(cells: list[str], *, is_workbook: bool = False) -> list[str]:
    """Converts a column of bare ABV fractions to percent. An xls file has 24% as 0.24.

    This applies only if every value is below 1. A workbook's 0.4 and a text file's 0.24 could be
    either, so they keep both readings, which `parse_abv` rejects. A text file's 0.4 means 0.4%.
    """
    shares = {cell for cell in cells if cell.strip(" 0.,").casefold() not in {"", *NONE_WORDS}}
    is_precise = any(len(cell.rstrip("0")) > len("0.4") for cell in shares)
    if not all(map(_SHARE.fullmatch, shares)) or not (is_workbook or is_precise):
        return cells

    def convert(cell: str) -> str:
        decimals = cell[2:].ljust(3, "0")
        percent = f"{int(decimals[:2])}.{decimals[2:]}".rstrip("0").rstrip(".")
        is_certain = is_workbook and is_precise and "." in cell
        return percent if is_certain else f"{cell}{EITHER}{percent}"

    return [convert(cell) if cell in shares else cell for cell in cells]


def read_abv(cell: str) -> int | Literal["none"] | None:
    """Like `parse_abv`, but also accepts `none`, and returns None for a blank."""
    if cell.strip().casefold() in NONE_WORDS:
        return NONE
    return parse_abv(cell) if cell.strip() else None


def parse_abv(text: str) -> int:
    """Parses a percentage and rounds it to permille, but never to 0, which would mean alcohol-free.
    Raises DetailsError."""
    if EITHER in text and all(map(_PERCENT.fullmatch, text.split(EITHER, 1))):
        raise DetailsError("abv", f"could be {text} percent: write it as text, with a % sign")
    match = _PERCENT.fullmatch(plain_characters(without_exponent(text)).strip())
    if match is None:
        raise DetailsError("abv", "must be a percentage such as `24.5`")
    permille = Fraction(match[1].replace(",", ".")) * (5 if match[2] else 10)  # US proof
    return max(int(permille + Fraction(1, 2)), int(permille > 0))


def _span(text: str) -> _Hours:
    match = _SPAN.fullmatch(" ".join(text.casefold().split()))
    if match is None:
        raise DetailsError("hours", "must be days and times, such as `fri sat 18:00-02:00`")
    return _Hours(tuple(match[1].split()), match[2], match[3])


def _minute(text: str) -> int:
    match = _CLOCK.fullmatch(text)
    if match is None:
        raise DetailsError("hours", "must be times from 00:00 to 23:59")
    return int(match[1]) * 60 + int(match[2])


def clock_of(minute: int) -> str:
    """Formats a minute of the day as `18:00`."""
    return f"{minute // 60:02}:{minute % 60:02}"
