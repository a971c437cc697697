"""Parses prices as people write them, such as `12,50 €` or `CHF 14.–`."""

import re
import unicodedata
from typing import Final

from bitebyte.domain.kernel.currencies import EXPONENTS, exponent, format_price
from bitebyte.domain.kernel.limits import PRICE_MINOR_MAX
from bitebyte.files.money.decimal_numbers import AmbiguousNumber, NotANumber, read_decimal
from bitebyte.measures.characters import plain_characters
from bitebyte.vocabulary import word_list, word_table


def _by_sign() -> dict[str, frozenset[str]]:
    found = {"$": frozenset(word_list("currencies", "dollars").split())}
    for code, signs in word_table("currencies", "written").items():
        found |= {sign: found.get(sign, frozenset()) | {code} for sign in signs.split()}
    return found


SIGNS: Final = _by_sign()
"""The possible currencies of each symbol, from Unicode CLDR 48 in all its languages, plus words
common on menus. Keys are case-folded and have no trailing full stop."""

WHOLE_UNITS: Final = frozenset(word_list("currencies", "whole_units").split())
"""Currencies whose ISO 4217 minor unit is no longer used in practice (CLDR cash digits)."""

_LENGTH_MAX: Final = 40
"""The maximum characters in a price, including its currency."""

_PRICE: Final = re.compile(
    r"(?P<before>[^0-9]*?)"
    r"(?P<number>[0-9](?:[0-9.,' ]*[0-9])?(?:[Ee][+-][0-9]+)?)"
    r"(?P<whole> ?[.,:/]? ?[-=]{1,2}(?![0-9]))?"
    r"(?P<after>[^0-9]*)"
)
"""Matches a number and its surroundings. `12.-`, `12,--`, `12:-` and `250/-` are whole amounts."""

_SIGN_AS_POINT: Final = re.compile(r"([0-9]+) ?([^0-9.,' -]{1,3}) ?([0-9]{2})")
"""Matches a currency symbol used as the decimal separator: `12€50`."""

_MONTHS: Final = re.compile(
    r"[0-9]{1,2}[-. /]+(?:jan|f[eé][bv]|mar|mär|mrt|a[pvb]r|ma[iyjg]|ju[nil]|aug|sep|o[ckut]t|nov"
    r"|de[cz]|ene|ago|dic|gen|giu|lug|set)"
    r"|[0-9]{1,4}([-./])[0-9]{1,2}\1[0-9]{2,4}(?: |$)",
    re.IGNORECASE,
)

_TITLE_WORD: Final = re.compile(r"[A-Z]{3} (?=[A-Z0-9])|[^\s\d.,:;/()\[\]-]+")
"""Matches a word. The `ALL ` of `ALL NIGHT` keeps its space, so that it is no currency code."""


class PriceError(ValueError):
    """The text is not a valid price. The message is worded to follow the field's name."""


class OtherCurrency(PriceError):
    """The price is in a currency other than the bar's."""


def names_currency(text: str) -> bool:
    """Returns whether the text is a currency's symbol, code or name."""
    return bool(_meant_by(text))


def is_price(text: str) -> bool:
    """Returns whether the text is written like a price, in any currency."""
    plain = plain_characters(text[: _LENGTH_MAX + 1])
    if (inside := _SIGN_AS_POINT.fullmatch(plain)) and names_currency(inside[2]):
        return True
    match = _PRICE.fullmatch(plain)
    if match is None or _MONTHS.match(plain):
        return False
    signs = (match[side].strip(" .,-") for side in ("before", "after"))
    return all(map(names_currency, filter(None, signs)))


def other_currency_in(title: str, currency: str) -> str:
    """Returns the first currency in free text, or "" if there is none or `currency` is among them.
    Short abbreviations such as `l` and `den` are ignored, because most are also words."""
    signs = [
        word
        for word in _TITLE_WORD.findall(title)
        if word in EXPONENTS
        or (word.casefold() in SIGNS and (len(word) > 3 or "Sc" in map(unicodedata.category, word)))
    ]
    return "" if any(currency in _meant_by(sign) for sign in signs) else next(iter(signs), "")


def check_currency(written: str, currency: str) -> None:
    """Raises OtherCurrency unless a currency field is empty or can stand for `currency`."""
    if written.strip() and currency not in _meant_by(written):
        raise OtherCurrency(f"must be {currency!r}, in which the bar sells")


def _meant_by(written: str) -> frozenset[str]:
    sign = "".join(written.casefold().split()).rstrip(".")
    return frozenset({sign.upper()}) if sign.upper() in EXPONENTS else SIGNS.get(sign, frozenset())


def parse_price(text: str, currency: str, *, decimal_sign: str = "") -> int:
    """Parses a price into minor units: `12.50` is 1250 in EUR.

    Accepts `12,50 €`, `EUR 1.999,00`, `CHF 14.–`, `$12` or `1 250 Ft`, up to PRICE_MINOR_MAX. Any
    symbol or code must match `currency`. Nothing is rounded or guessed: excess decimals and an
    ambiguous `1.234` in euros are rejected, unless `decimal_sign` gives the file's decimal
    separator. Raises PriceError or UnknownCurrency.
    """
    digits = exponent(currency)
    example = "12" if digits == 0 else "12." + "50000"[:digits]
    number = _number_of(text, currency, example)
    try:
        decimal = read_decimal(number, decimal_sign="" if currency in WHOLE_UNITS else decimal_sign)
    except AmbiguousNumber as either:
        if digits == 3 and ("." in number or currency not in WHOLE_UNITS):
            # Dinars have three decimals, and `format_price` writes 12.5 dinars as 12.500.
            decimal = either.decimal
        elif digits == 0 or currency in WHOLE_UNITS:
            decimal = either.whole
        else:
            whole, _, decimals = either.decimal.partition(".")
            raise PriceError(
                f"`{number}` could be {either.whole} or {either.decimal} {currency}: write"
                f" `{either.whole}` or `{whole}.{decimals[:digits]}`"
                f" ({currency} has {digits} decimal places)"
            ) from None
    except NotANumber:
        raise PriceError(f"must be a price such as `{example}`") from None
    whole, _, decimals = decimal.partition(".")
    if len(decimals.rstrip("0")) > digits:
        raise PriceError(
            f"must have at most {digits} digits after the point in {currency}, such as `{example}`"
        )
    price_minor = int(whole + decimals[:digits].ljust(digits, "0"))
    if price_minor > PRICE_MINOR_MAX:
        raise PriceError(f"must be at most {format_price(PRICE_MINOR_MAX, currency)}")
    return price_minor


def _number_of(text: str, currency: str, example: str) -> str:
    """Extracts the number from a price and checks its currency symbol. Raises PriceError."""
    plain = plain_characters(text)
    if len(plain) > _LENGTH_MAX:
        raise PriceError(f"must be a price such as `{example}`")
    if _MONTHS.match(plain):
        raise PriceError(
            f"`{plain}` looks like a date that a spreadsheet made of a price. Format the column as"
            f" text and write the price again, such as `{example}`"
        )
    inside = _SIGN_AS_POINT.fullmatch(plain)
    if inside is not None and currency in SIGNS.get(inside[2].casefold(), ()):
        return f"{inside[1]}.{inside[3]}"
    match = _PRICE.fullmatch(plain)
    if match is None:
        raise PriceError(f"must be a price such as `{example}`")
    before, number = match["before"], match["number"]
    if before[-1:] in {".", ","} and not before[-2:-1].isalpha() and before[-2:-1] != "/":  # $.50
        before, number = before[:-1], f"0.{number}"
    if before.strip().endswith("-"):
        raise PriceError("must not be negative")
    for written in (before, match["after"]):
        _check_sign(written.strip(), currency, example)
    return number


def _check_sign(written: str, currency: str, example: str) -> None:
    """Raises PriceError unless the symbol is empty or can stand for `currency`."""
    meant = _meant_by(written)
    if not written or currency in meant:
        return
    if not meant or re.fullmatch(r"[a-zA-Z]\.?", written):
        raise PriceError(f"must be a price such as `{example}`, without `{written[:20]}`")
    named = " or ".join(sorted(meant)) if len(meant) <= 3 else "another currency"
    raise OtherCurrency(
        f"is in {named} (`{written[:20]}`), but this bar's prices are in {currency}: write what it"
        f" costs in {currency}, such as `{example}`"
    )
