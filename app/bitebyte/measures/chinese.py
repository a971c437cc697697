"""Rewrites Chinese amounts into the word order and spacing that the measure grammar expects.

Chinese has no spaces, uses its own numerals and puts "half" after the measure:
`一盎司半` becomes `1 1/2 盎司`, `两三滴` becomes `2-3 滴`, and `半个青柠汁` `汁 1/2 青柠`.
"""

import re
from typing import Final

from bitebyte.measures.known_measures import MEASURES
from bitebyte.vocabulary import word_file, word_table

JUICE: Final = "汁"
_FRUITS: Final = ("青柠", "柠檬", "橙子", "橙")
_COUNTERS: Final = "个|颗|只|粒"
_JOINTS: Final = word_table("grammar", "chinese_joints")
_DIGITS: Final[dict[str, int]] = word_file("grammar")["chinese_digits"]

_HAN: Final = re.compile("[\u4e00-\u9fff]")
_NUMERALS: Final = "".join(_DIGITS) + "十百千万"
_ONES: Final = "[一二两三四五六七八九]"
_NUMERAL: Final = re.compile(
    f"(?:(?P<hundreds>{_ONES})百零?)?(?:(?P<tens>{_ONES})?(?P<ten>十))?(?P<ones>{_ONES})?"
)
_COLLOQUIAL: Final = re.compile(f".*百{_ONES}")
"""Matches ambiguous numerals: 一百五 means 150 to most readers, but 105 to some."""

_MEASURES: Final = "|".join(sorted(filter(_HAN.search, MEASURES), key=len, reverse=True))
_KNOWN: Final = "|".join(
    sorted([*_MEASURES.split("|"), *_JOINTS, *_FRUITS, JUICE], key=len, reverse=True)
)
_PIECE: Final = re.compile(
    f"(?P<under>[{_NUMERALS}]+)分之(?P<over>[{_NUMERALS}]+)"
    f"|(?P<whole>[{_NUMERALS}]+)点(?P<tenths>[{''.join(_DIGITS)}]+)"
    "|(?P<half>一半|半)"
    f"|(?P<known>{_KNOWN})"
    f"|(?P<numeral>[{_NUMERALS}]+)"
)
_HALF_BEHIND: Final = re.compile(r"(?<![\d/.,-])(\d+) (?:([^\W\d_]+) ½(?= ?\(|$)|(个) ½(?= ))")
_COUNTED: Final = re.compile(rf"(?<=[\d½]) (?:{_COUNTERS})(?= |$)")

_AMOUNT: Final = (
    rf"(?:约|大约)?\s*(?:[\d.,/¼½¾~～–-]{{1,12}}|[{_NUMERALS}半几]{{1,6}})\s*"
    rf"(?:(?:{_MEASURES})半?|(?:ml|cl|oz|g|dash(?:es)?)\b)"
)
_JUICE_OF: Final = re.compile(rf".*(?:{_COUNTERS})({'|'.join(_FRUITS)})的?{JUICE}")
_AMOUNT_FIRST: Final = re.compile(rf"({_AMOUNT})\s*的?(.+)", re.IGNORECASE)
_AMOUNT_LAST: Final = re.compile(rf"(.*?[^\s:：,，、])[\s:：,，、]*({_AMOUNT})", re.IGNORECASE)


def spell_chinese(text: str) -> str:
    """Splits Chinese text into words and converts its numerals; other text is unchanged. Unknown
    words stay intact, so that an error message can quote them."""
    if _HAN.search(text) is None:
        return text
    spelled = " ".join(_PIECE.sub(_spell, text).split())
    spelled = _HALF_BEHIND.sub(lambda half: f"{half[1]} ½ {half[2] or half[3]}", spelled)
    # Chinese puts the fruit before "juice"; the grammar expects it after.
    if JUICE in spelled.split(" "):
        others = [word for word in _COUNTED.sub("", spelled).split(" ") if word != JUICE]
        spelled = " ".join([JUICE, *others])
    return spelled.replace("½", "1/2")


def is_numeral(word: str) -> bool:
    """Returns whether the word is a Chinese numeral that was left unconverted, such as `一百五`."""
    return word[0] in _NUMERALS and all(character in _NUMERALS for character in word)


def split_chinese(line: str) -> tuple[str, str] | None:
    """Splits a line such as `金酒 30毫升` into amount and ingredient, in either order.
    Returns None if the line is not Chinese or has no amount."""
    if _HAN.search(line) is None:
        return None
    juice = _JUICE_OF.fullmatch(line)
    if juice is not None:
        return line, juice[1] + JUICE
    first = _AMOUNT_FIRST.fullmatch(line)
    if first is not None:
        return first[1], first[2]
    last = _AMOUNT_LAST.fullmatch(line)
    if last is None:
        return None
    is_of_fruit = last[1].endswith(JUICE) and last[2][-1] in _COUNTERS
    return (line if is_of_fruit else last[2]), last[1]


def _spell(match: re.Match[str]) -> str:
    if match["under"]:
        return f" {_value(match['over'])}/{_value(match['under'])} "
    if match["whole"]:
        tenths = "".join(str(_DIGITS[digit]) for digit in match["tenths"])
        return f" {_value(match['whole'])}.{tenths} "
    if match["half"]:
        return " ½ "
    if match["numeral"]:
        return f" {_value(match['numeral'])} "
    return f" {_JOINTS.get(match['known'], match['known'])} "


def _value(numeral: str) -> str:
    """Converts a numeral up to 999 to digits, or returns it as is. Adjacent digits form a range."""
    if re.fullmatch(f"{_ONES}{{2}}", numeral):
        return f"{_DIGITS[numeral[0]]}-{_DIGITS[numeral[1]]}"
    parts = _NUMERAL.fullmatch(numeral)
    if parts is None or _COLLOQUIAL.fullmatch(numeral):
        return numeral
    hundreds, tens, ones = (_DIGITS.get(parts[name], 0) for name in ("hundreds", "tens", "ones"))
    return str(100 * hundreds + 10 * (tens or bool(parts["ten"])) + ones)
