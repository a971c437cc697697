"""Parses the numbers in recipes (`2`, `1/2`, `1 1/2`, `1-1/2`, `.75`, `0,5`, `half a`,
`anderthalb`, `twenty-five`) and their ranges (`1-2`, `2 to 3`, `2 oder 3`).

Values are exact fractions, so nothing is rounded before conversion to the base unit.
"""

from fractions import Fraction
from typing import Final

import msgspec

from bitebyte.measures.known_measures import MEASURES, Measure
from bitebyte.measures.tokens import Token, words
from bitebyte.vocabulary import word_list, word_table

DIGITS_MAX: Final = 13
DECIMALS_MAX: Final = 6
DENOMINATOR_MAX: Final = 32
"""The largest denominator in practical use: thirty-seconds of an ounce."""

_SPELLED_DENOMINATOR_MAX: Final = 16
"""Up to this denominator, a fraction is easier to read than a decimal."""

_WORDS: Final[dict[str, Fraction]] = {
    word: Fraction(value)
    for value, spelled in word_table("grammar", "numbers").items()
    for word in spelled.split()
}
ARTICLES: Final = words(word_list("grammar", "articles"))
NUMBER_WORDS: Final = frozenset(_WORDS) - ARTICLES - {"double"} | words("million einhalb")
"""Words that are always numbers after another number, unlike `double` in `1 double shot`."""

_DOZENS: Final = words(word_list("grammar", "dozens"))
_TENS: Final = range(20, 100, 10)
_SUMS: Final = words("and und & plus + et y")
_QUARTERED: Final = words("oz cup tbsp tsp")
"""Units for which recipe collections really do write 2/4."""

_BETWEEN: Final = words("between zwischen")
RANGES: Final = words(word_list("grammar", "ranges"))


class NumberError(ValueError):
    """A number is ambiguous or invalid. The message says what to write instead."""


class Number(msgspec.Struct, frozen=True, gc=False):
    """A parsed number or range, and the position of the next token."""

    value: Fraction
    """For a range, this is the upper end."""
    end: int
    note: str = ""
    is_word: bool = False


def starts_number(token: Token) -> bool:
    """Returns whether the token can start a number. The caller must check that an article is
    followed by a measure."""
    return token.kind == "number" or token.text in _WORDS


def read_number(tokens: list[Token], start: int) -> Number | None:
    """Parses the number or range at `start`; returns None if there is none. Raises NumberError."""
    first = _read_value(tokens, start)
    if first is None:
        return None
    joints = RANGES | _SUMS if start and tokens[start - 1].text in _BETWEEN else RANGES
    if first.end + 1 < len(tokens) and tokens[first.end].text in joints:
        last = _read_value(tokens, first.end + 1)
        if last is not None and not (last.is_word and tokens[last.end - 1].text in ARTICLES):
            return _range(first, last)
    return first


def _range(first: Number, last: Number) -> Number:
    typed = f"{spell(first.value)} to {spell(last.value)}"
    if not 0 < first.value < last.value:
        raise NumberError(f"the range {typed} does not rise: write one number")
    return Number(last.value, last.end, f"used the upper end of {typed}", last.is_word)


def _read_value(tokens: list[Token], start: int) -> Number | None:
    if start >= len(tokens):
        return None
    token = tokens[start]
    if token.kind == "number":
        return _read_digits(tokens, start)
    value = _WORDS.get(token.text)
    if value is None:
        return None
    has_hyphen = start + 1 < len(tokens) and tokens[start + 1].text == "-"
    after = start + 1 + has_hyphen
    following = tokens[after].text if after < len(tokens) else ""
    more = _WORDS.get(following, Fraction(0))
    if 0 < more < 1 <= value or following in _DOZENS:  # three quarters, one-half, a couple
        return Number(value * more, after + 1, is_word=True)
    if value < 1 and following in ARTICLES:  # half a, half a dozen
        of = _read_value(tokens, after)
        assert of is not None, "an article is a number"
        return Number(value * of.value, of.end, is_word=True)
    if value in _TENS and 1 <= more < 10 and following not in ARTICLES:  # twenty-five
        return Number(value + more, after + 1, is_word=True)
    if value >= 1 and not has_hyphen and token.text not in ARTICLES:
        mixed = _mixed(tokens, after, value)  # two and a half
        if mixed is not None:
            return mixed
    return Number(value, start + 1, is_word=True)


def _read_digits(tokens: list[Token], start: int) -> Number:
    fraction = _fraction_at(tokens, start)
    if fraction is not None:
        return _no_choice(tokens, start, fraction)
    value = parse_decimal(tokens[start].text)
    end = start + 1
    if value.denominator == 1:
        mixed = _mixed(tokens, end, value)
        if mixed is not None:
            return mixed
        if end < len(tokens) and tokens[end].text in _WORDS:
            part = _WORDS[tokens[end].text]
            if part < 1 or tokens[end].text in _DOZENS - {"double"}:  # 3 quarters, 2 dozen
                return Number(value * part, end + 1, is_word=True)
    return Number(value, end)


def _mixed(tokens: list[Token], end: int, whole: Fraction) -> Number | None:
    """Parses the fraction of a mixed number: `1 1/2`, `1-1/2`, `1 and 1/2`, `1 and a half`."""
    joined = end
    note = ""
    if joined < len(tokens) and (tokens[joined].text in _SUMS or tokens[joined].text == "-"):
        note = "-" if tokens[joined].text == "-" else ""
        joined += 1
        if joined < len(tokens) and tokens[joined].kind == "word":
            part = _read_value(tokens, joined)  # a half, three quarters
            if part is not None and part.value < 1:
                return Number(whole + part.value, part.end)
            joined += tokens[joined].text in ARTICLES
    if joined >= len(tokens) or tokens[joined].kind != "number":
        return None
    part = _fraction_at(tokens, joined)
    if part is None or not 0 < part.value < 1 or (note and whole == 0):
        return None
    value = whole + part.value
    read = f"{spell(whole)}-{spell(part.value)} is read as {spell(value)}" if note else ""
    return Number(value, part.end, read)


def _fraction_at(tokens: list[Token], start: int) -> Number | None:
    if start + 2 >= len(tokens) or tokens[start + 1].text != "/":
        return None
    over, under = tokens[start], tokens[start + 2]
    if not (over.kind == under.kind == "number" and over.text.isdigit() and under.text.isdigit()):
        return None
    denominator = int(under.text[:DIGITS_MAX])
    if not 1 <= denominator <= DENOMINATOR_MAX or max(len(over.text), len(under.text)) > 3:
        # 45/50 probably means "45 or 50", not nine tenths.
        raise NumberError(f"{over.text[:20]}/{under.text[:20]} is no fraction: write one number")
    whole, numerator = divmod(int(over.text), 10)
    is_mixed = whole and 0 < numerator < denominator < 10
    if is_mixed:  # Copying `1½` from a web page often gives `11/2`.
        mixed = f"{whole} {numerator}/{denominator}"
        raise NumberError(f"{over.text}/{under.text} could be {mixed}: write that, or a decimal")
    return Number(Fraction(int(over.text), denominator), start + 3)


def _no_choice(tokens: list[Token], start: int, fraction: Number) -> Number:
    """Raises NumberError for a reducible fraction: 15/20 ml probably means "15 or 20 ml"."""
    typed = "".join(token.text for token in tokens[start : fraction.end])
    if typed.endswith(f"/{fraction.value.denominator}"):
        return fraction
    measure = MEASURES.get(tokens[fraction.end].text) if fraction.end < len(tokens) else None
    if typed == "2/4" and isinstance(measure, Measure) and measure.unit in _QUARTERED:
        return Number(fraction.value, fraction.end, "2/4 is read as 1/2")
    raise NumberError(f"{typed} could be a choice of two amounts: write one number")


def parse_decimal(text: str) -> Fraction:
    """Parses digits with at most one point or comma. Raises NumberError."""
    parts = text.replace(",", ".").split(".")
    if len(parts) > 2:
        raise NumberError(f"{text[:20]} has more than one point or comma: write digits only")
    whole, decimals = parts[0], parts[1] if len(parts) == 2 else ""
    # Decimals rarely end in a zero, so 1.500 may well be German for 1500.
    is_group = len(decimals) == 3 and ("," in text or decimals.endswith("0"))
    if is_group and whole.strip("0"):
        decimal = f"{whole}.{decimals}".rstrip("0").rstrip(".")
        raise NumberError(f"{text[:20]} could be {decimal} or {whole}{decimals}: write one of them")
    if len(whole) > DIGITS_MAX or len(decimals) > DECIMALS_MAX:
        raise NumberError(
            f"{text[:20]} has more than {DIGITS_MAX} digits or {DECIMALS_MAX} decimals"
        )
    return Fraction(int(whole + decimals), 10 ** len(decimals))


def spell(value: Fraction) -> str:
    """Formats a value as `2`, `1/2`, `1 1/2` or `2.35`, with at most six decimals."""
    whole, rest = divmod(value.numerator, value.denominator)
    if rest == 0:
        return str(whole)
    if value.denominator <= _SPELLED_DENOMINATOR_MAX:
        part = f"{rest}/{value.denominator}"
        return f"{whole} {part}" if whole else part
    scaled = (2 * value.numerator * 10**DECIMALS_MAX + value.denominator) // (2 * value.denominator)
    whole, decimals = divmod(scaled, 10**DECIMALS_MAX)
    return f"{whole}.{decimals:0{DECIMALS_MAX}}".rstrip("0").rstrip(".")
