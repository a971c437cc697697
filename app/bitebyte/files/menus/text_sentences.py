"""Finds amounts and yields within sentences, and sentences within an ingredient's line."""

import re
from itertools import islice
from typing import Final

from bitebyte.domain.kernel.limits import NAME_LENGTH_MAX
from bitebyte.files.menus.recipe_foods import ends_in_food, foods_in
from bitebyte.files.menus.recipe_lines import is_never_stocked
from bitebyte.files.menus.text_words import VERBS, any_of, starts_with
from bitebyte.measures.ingredient_text import (
    LENGTH_MAX,
    is_adjectives,
    is_recipe_line,
    split_ingredient,
)
from bitebyte.measures.numbers import NUMBER_WORDS
from bitebyte.vocabulary import word_table

_COMMENT_WORDS_MIN: Final = 5
"""A shorter remark may tell one product from another, so it stays with the name."""
_GAPS_MAX: Final = 4
"""The most places to try for the start of a comment."""
_NAME_WORDS_MAX: Final = 5

_CLAUSES_MAX: Final = 40

_COUNT: Final = "|".join(
    ["[0-9]{1,3}", *(w for ws in word_table("grammar", "yields").values() for w in ws.split()[:1])]
)
_YIELD: Final = re.compile(
    rf"\b(?:serves|makes|yields?|servings|enough for|ergibt|reicht für):? (?:about )?"
    rf"(?:{_COUNT})(?: ?(?:-|–|to|bis) ?[0-9]{{1,3}})?"
    rf"(?: (?:{any_of('yields')}|glasses)\b|(?= ?(?:[.,;)!](?![0-9])|$)))"
    r"|(?<![0-9–-])(?<!to )\b[0-9]{1,3}(?: ?(?:-|–|to) ?[0-9]{1,3})? servings\b"
    rf"|\b(?:into|between|among) (?P<glasses>{_COUNT})(?: [a-z-]+){{0,3}}? glasses\b",
    re.IGNORECASE,
)
_COMMENT: Final = re.compile(
    r"(?:: |, | [-–—] |(?<=[^\W\d]{3})\. |; )(?![^(]*\))"
    rf"| (?=(?:{any_of('before_a_comment')})\b)(?![^(]*\))| (?=\()"
)
_OR: Final = re.compile(
    r",? (?:or|oder|ou|o) (?P<few>a few |a couple (?:of )?)?(?![^(]*\))", re.IGNORECASE
)
CLAUSE_END: Final = re.compile(
    r"[,;:!+](?![0-9])|[|\uff0c、。和]|[倒放加滤]入|(?<=[^\W\d]) [-–—] |(?<!\boz)\.(?: |$)"
    rf"|(?<= )(?=\w{{1,12}}en\b)(?:{any_of('verbs')})\b"  # A German verb ends its clause.
    r"|(?!(?<=sweet )and sour|(?<=half )and half)"
    rf"\b(?:{any_of('between_amounts')}) (?!(?<=[0-9] and )1/|a half|media\b|demi)",
    re.IGNORECASE,
)
_SHARED_AMOUNT: Final = re.compile(
    r"(?:(?P<amount>\.?[0-9¼½¾⅓⅔][0-9¼½¾⅓⅔./ ]{0,6}[a-z.]{2,11}) (?:of )?each|equal parts?"
    r"(?: \((?P<each>[0-9][^()]{1,20}?)(?: each)?\))?):? (?:of )?"
    r"(?P<names>(?:[^\W\d][^,.;:(]{0,40}?, ){0,8}(?:[^,.;:(]{1,40}? )?(?:and|&|\+) [^,.;:(]{1,40}"
    r"|(?:[^\W\d][^,.;:(]{0,40}(?:, |\.?$)){2,8})",
    re.IGNORECASE,
)
_ALTERNATIVE: Final = re.compile(r" \((?:or|oder|ou|o|substitute) [^()]*\)", re.IGNORECASE)
_AMOUNT_BEHIND: Final = re.compile(r"((?:[^\W\d]{1,20} ){1,4})\(([0-9¼½¾⅓⅔.][^()]{1,20})\)(?= ?$)")
_AND_MORE: Final = re.compile(r" (?:and|und|et|y|\+) [0-9¼½¾⅓⅔]")
_AMOUNT_START: Final = re.compile(
    rf"(?<![^\W\u3400-\u9fff])(?<![/.,-])"
    rf"(?:\.?[0-9¼½¾⅓⅔]|(?:{'|'.join(NUMBER_WORDS)}|one|an?|juice of)\b)",
    re.IGNORECASE,
)
_TOP_UP: Final = re.compile(
    rf"\b(?:{any_of('top_with')}|(?:top|fill)(?: \w+){{1,4}}? with)\b"
    rf"((?:(?!(?:,| and| then) (?:{any_of('verbs')})\b)[^.;\n])*)"
    r"|\bmit ([\w -]{1,40}) auf(?:füllen|gießen)",
    re.IGNORECASE,
)
"""Matches what a drink is topped with, up to the next step."""


def yield_in(sentence: str) -> str:
    """Returns the yield in `This makes two drinks.`, or ""."""
    found = _YIELD.search(sentence)
    if found and found["glasses"]:
        return found["glasses"]
    return found[0].replace("enough ", "").replace("reicht ", "") if found else ""


def split_alternative(line: str) -> tuple[str, str]:
    """Splits `1 oz syrup or 2 tsp sugar`, because a line has one amount for all its alternatives.
    The second text is empty if no alternative has an amount of its own."""
    for gap in islice(_OR.finditer(line, 0, LENGTH_MAX), _GAPS_MAX):
        head, other = line[: gap.start()], ("2 " if gap["few"] else "") + line[gap.end() :]
        first = split_ingredient(head)
        is_same = split_ingredient(other).amount == first.amount and not _AND_MORE.search(other)
        if first.bare_name and is_recipe_line(other) and not is_same:
            is_named = is_recipe_line(head) or ends_in_food(head)  # `1 dash or 2 dashes bitters`
            if is_named and not (first.is_garnish or split_ingredient(line).is_optional):
                return head, line[gap.start() :].lstrip(", ")
    return line, ""


def split_comment(line: str) -> tuple[str, str]:
    """Splits `2 oz gin: any dry one will do here`. A remark in brackets stays if it fits a name,
    unless it follows a full stop."""
    for gap in islice(_COMMENT.finditer(line, 0, LENGTH_MAX), _GAPS_MAX):
        head, comment = line[: gap.start()], line[gap.end() :]
        found, whole = split_ingredient(head), split_ingredient(line)
        if gap[0] == ", " and is_adjectives(found.bare_name):
            continue
        if comment.startswith("("):
            is_apart = gap[0] == ". " and len(comment.split()) >= _COMMENT_WORDS_MIN
            is_comment = is_apart or len(whole.full_name) > NAME_LENGTH_MAX
        else:
            is_long = len(comment.partition("(")[0].split()) >= _COMMENT_WORDS_MIN
            is_comment = gap[0] == " " or (is_long and not comment.startswith(("or ", "plus ")))
        is_named = gap[0] == ": " and ends_in_food(head) and not whole.amount[:1].isnumeric()
        if (is_comment and found.amount and found.ingredient) or (
            is_named and comment[:1].isalpha() and comment.endswith(".")
        ):
            mark = ", for garnish" if whole.is_garnish else " (optional)"
            return (head + mark if whole.is_optional > found.is_optional else head), comment
    return split_alternative(line)


def spread_amounts(text: str) -> str:
    """Rewrites `1 oz each dry and sweet vermouth` as `1 oz dry vermouth, 1 oz sweet vermouth`."""

    def spread(shared: re.Match[str]) -> str:
        amount = shared["amount"] or shared["each"] or "1 part"
        first, *others = re.split(r",? (?:and|&|\+) |, ", shared["names"])
        whole = " ".join([first, *"".join(others[:1]).split()[1:2]])
        is_one_food = [food.text for food in foods_in(whole)] == [whole]
        names = (whole if is_one_food else first, *others)
        return ", ".join(
            x if starts_with(x, VERBS) or x[:1].isnumeric() else f"{amount} {x}" for x in names
        )

    return _SHARED_AMOUNT.sub(spread, text)


def _with_amount_first(clause: str) -> str:
    """Reorders `then add the gin (2 oz)`."""
    found = _AMOUNT_BEHIND.search(clause, 0, LENGTH_MAX)
    if not found or _AMOUNT_START.search(clause, 0, found.end(1)):
        return clause
    words = found[1].split()
    before = [
        at for at, word in enumerate(words) if word in {"the", "your"} or starts_with(word, VERBS)
    ]
    line = " ".join([found[2], *words[max(before, default=-1) + 1 :]])
    return line if is_recipe_line(line) and ends_in_food(line) else clause


def measured_in(sentence: str) -> list[str]:
    """Returns the lines in `Shake 2 oz gin and 1 oz lime with ice, and top with soda`."""
    lines: list[str] = []
    spread = spread_amounts(_ALTERNATIVE.sub("", sentence))
    clauses = CLAUSE_END.split(spread, maxsplit=_CLAUSES_MAX)
    for clause in (_with_amount_first(clause) for clause in clauses):
        start = _AMOUNT_START.search(clause)
        text = split_alternative(clause[start.start() :].strip())[0] if start else ""
        text = text.rpartition("(")[0].rstrip() if text.count("(") > text.count(")") else text
        found = split_ingredient(text)
        is_pour = text[:1].isnumeric() and is_recipe_line(text)  # However long, it must be seen.
        is_name = is_pour or 0 < len(found.bare_name.split()) <= _NAME_WORDS_MAX
        is_counted = text[:1] != "a" and found.amount and ends_in_food(text)
        is_food = is_name and not is_never_stocked(found.bare_name)
        if is_food and (is_recipe_line(text) or is_counted) and not starts_with(text, VERBS):
            lines.append(text)
    for topping in toppings_in(sentence):
        poured = [food.text for food in foods_in(topping) if food.is_liquid]
        if poured and not any(poured[0] in line for line in lines):
            lines.append(f"{' or '.join(poured) if ' or ' in topping else poured[0]}, to top")
    return lines


def toppings_in(text: str) -> list[str]:
    return [found[1] or found[2] or "" for found in _TOP_UP.finditer(text)]
