"""Parses decimals in any common notation: `1,234.50`, `1.234,50`, `1 234,5`, `1'250`, `１２.５`.

A single separator before three digits is ambiguous: `1.234` is about one in English, but 1234 in
German. The caller gets both readings and decides.
"""

import re
from collections.abc import Iterable
from typing import Final, Literal

from bitebyte.measures.characters import plain_characters

DecimalSign = Literal["point", "comma"]

_GROUPED: Final = re.compile(
    r"[0-9]{1,3}(?:(?P<sign>[.,' ])[0-9]{3})(?:(?P=sign)[0-9]{3})*"
    r"|[0-9]{1,2}(?:,[0-9]{2})*,[0-9]{3}"  # 1,00,000: a lakh
)
_EXPONENT: Final = re.compile(r"([1-9])(?:[.,]([0-9]+))?[Ee]([+-])([0-9]{1,2})")
_EXPONENT_MAX: Final = 12


class NotANumber(ValueError):
    """The text is not a decimal number."""


class AmbiguousNumber(ValueError):
    """The text could mean either `decimal` or `whole`. Both are given in canonical notation."""

    def __init__(self, decimal: str, whole: str) -> None:
        self.decimal = decimal
        self.whole = whole
        super().__init__(f"could be {decimal} or {whole}")


def read_decimal(text: str, *, decimal_sign: str = "") -> str:
    """Returns the number in canonical notation: `1.234,50` becomes `1234.50`.

    `decimal_sign` is the file's decimal separator, if known, and resolves ambiguous text. Raises
    AmbiguousNumber or NotANumber.
    """
    text = without_exponent(plain_characters(text))
    signs = [character for character in text if character in ".,"]
    if not signs:
        return _ungrouped(text)
    last = signs[-1]
    whole, _, decimals = text.rpartition(last)
    if not decimals.isdecimal():
        raise NotANumber(text)
    if signs.count(last) > 1:  # 1.234.567
        return _ungrouped(text)
    if len(signs) == 1 and whole.isdecimal() and _GROUPED.fullmatch(text) and whole[0] != "0":
        if not decimal_sign:
            raise AmbiguousNumber(f"{whole}.{decimals}", whole + decimals)
        if decimal_sign != last:
            return whole + decimals
    return f"{_ungrouped(whole)}.{decimals}"


def decimal_sign_of(texts: Iterable[str]) -> str:
    """Infers these numbers' decimal separator, or returns "" if unclear or inconsistent."""
    found: set[str] = set()
    for text in texts:
        plain = plain_characters(text)
        signs = re.findall(r"(?<=[0-9])([.,])(?=[0-9])", plain)
        try:
            number = read_decimal(" ".join(re.findall(r"[0-9][0-9.,' ]*[0-9]", plain)))
        except AmbiguousNumber, NotANumber:
            continue
        if "." in number:
            found.add(signs[-1])
        elif signs:  # 1.234.567
            found.add("," if signs[-1] == "." else ".")
    return found.pop() if len(found) == 1 else ""


def _ungrouped(text: str) -> str:
    """Removes thousands separators. Raises NotANumber."""
    if text.isascii() and text.isdecimal():
        return text
    if _GROUPED.fullmatch(text) is None:
        raise NotANumber(text)
    return re.sub(r"[^0-9]", "", text)


def without_exponent(text: str) -> str:
    """Expands scientific notation such as `1.250E+01`. `1.2E+03` is left as is, like any other
    text, because a spreadsheet may have rounded it from 1,234."""
    match = _EXPONENT.fullmatch(text.strip())
    if match is None:
        return text
    digits, exponent = match[1] + (match[2] or ""), int(match[4])
    if match[3] == "-" and exponent:
        return f"0.{'0' * (exponent - 1)}{digits}"
    if exponent > _EXPONENT_MAX or len(digits) <= exponent:
        return text
    decimals = digits[exponent + 1 :].rstrip("0")
    return digits[: exponent + 1] + (f".{decimals}" if decimals else "")
