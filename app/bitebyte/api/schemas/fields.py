"""Field types for requests. Validation is strict: `true`, "1" and 1.0 are not accepted as 1.

Validators raise ValueError with a message that follows the field's name ("must ...").
"""

from typing import Annotated, Any, Final
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

from pydantic import AfterValidator, BaseModel, ConfigDict, Field

from bitebyte.domain.bars.business_days import MIDNIGHT, is_day_begin
from bitebyte.domain.kernel.currencies import is_currency
from bitebyte.domain.kernel.ids import is_id
from bitebyte.domain.kernel.languages import TAG_LENGTH_MAX, is_language_tag
from bitebyte.domain.kernel.limits import (
    DESCRIPTION_LENGTH_MAX,
    NAME_LENGTH_MAX,
    ORDER_NOTE_LENGTH_MAX,
    PRICE_MINOR_MAX,
    REASON_LENGTH_MAX,
    SECTION_LENGTH_MAX,
)
from bitebyte.domain.kernel.names import clean_email, clean_slug, clean_text
from bitebyte.domain.kernel.units import parse_millionths
from bitebyte.domain.menu.branding import is_color
from bitebyte.domain.menu.choices import CHOICE_NAME_LENGTH_MAX
from bitebyte.measures.typed_amounts import as_decimal

INPUT_CHARACTERS_MAX: Final = 10_000
"""Longer text is rejected before any validator scans it."""

EMAIL_LENGTH_MAX: Final = 254
"""RFC 5321 §4.5.3.1.3, less the angle brackets."""


class RequestModel(BaseModel):
    """The base class of request bodies. It rejects unknown fields and does not coerce types."""

    model_config = ConfigDict(extra="forbid", strict=True, frozen=True, hide_input_in_errors=True)


REQUIRED_MARK: Final = "x-required"


def required_text(pattern: str) -> dict[str, Any]:
    """Returns the OpenAPI schema of a required header. FastAPI treats the header as optional, so
    that we can return our own error if it is missing."""
    return {"type": "string", "pattern": pattern, REQUIRED_MARK: True}


def _check_id(text: str) -> str:
    if not is_id(text):
        raise ValueError("must be an id: a UUID in lower case")
    return text


def _name(text: str) -> str:
    return clean_text(text, length_max=NAME_LENGTH_MAX)


def _short_name(text: str) -> str:
    return clean_text(text, length_max=CHOICE_NAME_LENGTH_MAX)


def _section(text: str) -> str:
    return clean_text(text, length_max=SECTION_LENGTH_MAX)


def _description(text: str) -> str:
    return clean_text(
        text, length_max=DESCRIPTION_LENGTH_MAX, is_empty_allowed=True, allows_newlines=True
    )


def _note(text: str) -> str:
    # An empty string means no note, but a note of only spaces is an error.
    if text == "":
        return text
    return clean_text(text, length_max=ORDER_NOTE_LENGTH_MAX)


def _reason(text: str) -> str:
    if text == "":
        return text
    return clean_text(text, length_max=REASON_LENGTH_MAX)


def _timezone(text: str) -> str:
    # ZoneInfo turns names into file paths, so restrict the characters first.
    is_plain = text.isascii() and all(c.isalnum() or c in "_+-/" for c in text)
    try:
        if not is_plain or text in {"", "localtime"} or text.startswith(("/", "posix", "right")):
            raise ZoneInfoNotFoundError(text)
        ZoneInfo(text)
    except ZoneInfoNotFoundError, ValueError, OSError:
        raise ValueError(
            "must be a time zone of the IANA database, for example `Europe/Paris`"
        ) from None
    return text


def _day_begin(text: str) -> str:
    if not is_day_begin(text):
        raise ValueError(f"must be {MIDNIGHT} to 11:59 in the bar's time zone, for example `05:00`")
    return text


def _language_tag(text: str) -> str:
    if not is_language_tag(text):
        raise ValueError("must be a language, for example `de` or `zh-CN`")
    return text


def _color(text: str) -> str:
    color = text.lower()
    if color and not is_color(color):
        raise ValueError("must be `#` and six hexadecimal digits, for example `#b4531f`, or empty")
    return color


def _currency(text: str) -> str:
    if not is_currency(text):
        raise ValueError("must be an ISO 4217 code of a currency in use, for example `EUR`")
    return text


def _password(text: str) -> str:
    if any(ord(character) < 32 or 0x7F <= ord(character) < 0xA0 for character in text):
        raise ValueError("must not contain control characters")
    return text


def _not_negative(text: str) -> str:
    parse_millionths(text)
    return text


def _bounded(characters_max: int) -> Any:
    """Documents the limit that applies after cleaning, and rejects oversized input before that."""
    return Field(max_length=INPUT_CHARACTERS_MAX, json_schema_extra={"maxLength": characters_max})


Id = Annotated[
    str,
    AfterValidator(_check_id),
    Field(max_length=36, json_schema_extra={"format": "uuid"}),
]
Name = Annotated[str, _bounded(NAME_LENGTH_MAX), AfterValidator(_name)]
ShortName = Annotated[str, _bounded(CHOICE_NAME_LENGTH_MAX), AfterValidator(_short_name)]
Section = Annotated[str, _bounded(SECTION_LENGTH_MAX), AfterValidator(_section)]
Description = Annotated[str, _bounded(DESCRIPTION_LENGTH_MAX), AfterValidator(_description)]
Note = Annotated[str, _bounded(ORDER_NOTE_LENGTH_MAX), AfterValidator(_note)]
Reason = Annotated[str, _bounded(REASON_LENGTH_MAX), AfterValidator(_reason)]
Email = Annotated[
    str,
    Field(
        max_length=INPUT_CHARACTERS_MAX,
        json_schema_extra={"format": "email", "maxLength": EMAIL_LENGTH_MAX},
    ),
    AfterValidator(clean_email),
]
Password = Annotated[
    str,
    Field(min_length=8, max_length=128, json_schema_extra={"format": "password"}),
    AfterValidator(_password),
]
PasswordAttempt = Annotated[
    str, Field(max_length=128, json_schema_extra={"format": "password"}), AfterValidator(_password)
]
Slug = Annotated[
    str,
    Field(max_length=40, json_schema_extra={"pattern": "^[a-z0-9](?:-?[a-z0-9])+$"}),
    AfterValidator(clean_slug),
]
Timezone = Annotated[
    str, Field(max_length=64, examples=["Europe/Paris"]), AfterValidator(_timezone)
]
DayBegin = Annotated[
    str,
    Field(
        max_length=5,
        examples=["05:00"],
        json_schema_extra={"pattern": "^(0[0-9]|1[01]):[0-5][0-9]$"},
    ),
    AfterValidator(_day_begin),
]
Color = Annotated[
    str,
    Field(
        max_length=7,
        examples=["#b4531f"],
        json_schema_extra={"pattern": "^(#[0-9A-Fa-f]{6})?$"},
    ),
    AfterValidator(_color),
]
LanguageTag = Annotated[
    str,
    Field(
        max_length=TAG_LENGTH_MAX,
        examples=["de", "zh-CN"],
        json_schema_extra={"pattern": "^[a-z]{2,3}(-[A-Za-z0-9]{2,8})*$"},
    ),
    AfterValidator(_language_tag),
]
Currency = Annotated[
    str,
    Field(max_length=3, json_schema_extra={"pattern": "^[A-Z]{3}$"}),
    AfterValidator(_currency),
]
PriceMinor = Annotated[int, Field(ge=0, le=PRICE_MINOR_MAX)]
SignedAmount = Annotated[
    str,
    Field(
        min_length=1,
        max_length=32,
        description="A number as text: a fraction, or at most six decimals after a point or comma.",
        examples=["45", "22.5", "1/2"],
    ),
    AfterValidator(as_decimal),
]
Amount = Annotated[SignedAmount, AfterValidator(_not_negative)]
"""Routes receive a plain decimal, for which `parse_millionths` cannot fail."""
UnitName = Annotated[
    str, Field(min_length=1, max_length=16, description="`ml`, `cl`, `oz`, `dash`, `piece`, ...")
]
