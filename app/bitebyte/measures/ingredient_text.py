"""Splits a free-text recipe line such as `60 ml (2 oz) white rum` into amount and ingredient.

This module only finds the boundary between the two; `parser` interprets the amount.
"""

import re
from collections.abc import Callable, Iterator
from functools import lru_cache
from itertools import islice, takewhile
from typing import Final

from bitebyte.domain.kernel.names import fold
from bitebyte.domain.kernel.units import UNITS
from bitebyte.measures.cell_lists import cell_items
from bitebyte.measures.chinese import split_chinese
from bitebyte.measures.draft_line import DraftLine
from bitebyte.measures.known_measures import (
    MEASURES,
    OWN_UNITS,
    UNSIZED_NAMES,
    WORDS_MAX,
    Measure,
)
from bitebyte.measures.numbers import ARTICLES, NUMBER_WORDS, RANGES
from bitebyte.measures.words import (
    AFTER_A_NAME,
    APPROXIMATE,
    DESCRIPTIONS,
    LENGTHS,
    PREPARATION,
    SILENT,
    SUMS,
)

LENGTH_MAX: Final = 300
"""Longer lines are truncated to this many characters, which is ample for any ingredient."""
_CACHED_MAX: Final = 4_096
"""A text's reader asks about each line several times."""
_GAPS_MAX: Final = 4
"""The most places to try for an amount after a name, which has few numbers of its own."""

_MARKS: Final = re.compile(r"^[\s\-–—•*·▢☐]+(?![\d.,]*\d)")
_GLUED: Final = re.compile(
    r"(?<=[\d¼-¾⅐-⅞])-?(?=(?:(?:ml|cl|dl|oz|ounce|kg|tsp|tbsp)s?|l|g)\b)"
    r"|(?<=[\d¼-¾⅐-⅞])(?=(?:(?:part|shot|cup|drop|gram)s?|dash(?:es)?|tbs|tl|el)\b)",
    re.IGNORECASE,
)
_REMARK_FIRST: Final = re.compile(r"(\([^()]*\)) ([^\W\d].*)")
_JUICE_OF_FRUIT: Final = re.compile(
    r"(?:of )?(?:fresh(?:ly squeezed)? )?juice (?:of|from) (?:about )?[\d¼½¾][\d¼½¾/ –-]*"
    r"(?:to \d+ )?(lime|lemon|orange|grapefruit)s?",
    re.IGNORECASE,
)
"""Matches what follows the amount in `1 oz juice from 2 limes`."""
_SQUARE_AMOUNT: Final = re.compile(r"\[([\d.,]+ ?(?:ml|cl|oz|g))\]")
_ROUGH_THEN_EXACT: Final = re.compile(
    r"(?:[a-z]+ ){0,2}([a-z]+) \(([\d¼-¾⅐-⅞][\d¼-¾⅐-⅞.,/ ]*(?:ml|cl|oz|tsp|tbsp|g))\) (?=[^\W\d])",
    re.IGNORECASE,
)
"""Matches a measure without a number, and the amount that it stands for: `fat oz (1⅛ oz)`."""
_SPACED_FRACTION: Final = re.compile(r"(?<![\w.,/])([1-3])(?: /|/ )([2-48])(?= ?[^\W\d])")
_SLASH: Final = re.compile(r"(?<=[^\W\d])\s*/\s*(?=\d)")
_MORE_FOR_GARNISH: Final = re.compile(
    r"[\s,;(]*(?:\bplus\b|(?:\band|\+)(?= (?:more|extra|some|one|another|a few|\d)))"
    r"(?! [\d¼-¾./ ]+(?:oz|ounces?|[mc]l|cups?)\.? (?!for|to|more|extra))[^,;]*(?:, )?"
    r"\b(?:for|to) (?:the )?(?:garnish(?:ing)?|serve|serving)\b.*$",
    re.IGNORECASE,
)
_FRESH: Final = re.compile(
    r"fresh(?:ly)?[- ](?:(?:squeezed|pressed)[- ])?(?=.*\bjuice\b)", re.IGNORECASE
)
_JUICE: Final = re.compile(r"(?:the )?(?:freshly squeezed )?juice (?:of|from) (.+)", re.IGNORECASE)
_FRUIT_WORDS: Final = re.compile(
    r"\b(?:a|an|one|fresh(?:ly)?|squeezed|whole|medium|large|small)\b", re.IGNORECASE
)
_GARNISH_BEFORE: Final = re.compile(
    r"(?:for )?(?:the )?garnish(?:es)? ?(?:with|:|-|–)? ?", re.IGNORECASE
)
_GARNISH_BEHIND: Final = re.compile(
    r"[\s,;(–-]*\b(?:(?:for|to|as) (?:a |the )?(?:garnish(?:ing)?|decorat(?:e|ion)|serve|serving)"
    r"|garnish)\b(?:[\s).]*$|(?= \([^()]*\)$)(?<!\(garnish))",
    re.IGNORECASE,
)
_TOP_BEHIND: Final = re.compile(
    r"[\s,;(–-]*\b(?:(?:to|for) (?:top|topping|fill)|(?<=\()top|(?<= )top(?= up)|zum auffüllen"
    r"|para (?:rellenar|completar)|pour (?:compléter|allonger))"
    r"(?: it)?(?: up| off)?\b(?:[\s).]*$|(?= \([^()]*\)$))",
    re.IGNORECASE,
)
_OPTIONAL_AND_MORE: Final = re.compile(r"\((optional) ?[,;:–—-] ?(?=[^()]+\))", re.IGNORECASE)
_OPTIONAL: Final = re.compile(
    r"[\s,;]*(\()?\boptional(?:ly)?\b(?(1)\)?)(?::| [-–—] )?\s*", re.IGNORECASE
)
_OTHER_OPTIONAL: Final = re.compile(
    r"\((?:\w+ )+(?<!ly )(?<!but )(?<!garnish )optional\)|\bnot optional\b", re.IGNORECASE
)
"""Matches a remark that does not make its own line optional: `tonic (lime optional)`."""
_LABEL: Final = re.compile(
    r"(?<=\S) (\()?(?=(?:optional|garnish)[\w ]{0,12}:(?! ?(?:none|for|to|if)\b).)", re.IGNORECASE
)
_CONTAINER_SIZE: Final = re.compile(
    r"^(\d{1,2}) (\d[\d.,]* (?:ml|cl|l|oz|ounce|g))\.?"
    r"(?= (?:bottle|can|tin|jar|package|flasche|dose|bouteille|canette|botella|lata)[sn]?\b)",
    re.IGNORECASE,
)
"""Matches the count and size in `2 330 ml cans`, which are not 2,330 ml."""
_ADVICE: Final = re.compile(
    r"\b(?:for|see|für|zum|siehe|para|pour)\b[^,;()]*|\b(?:dry )?shaken?(?: hard)?\b"
    r"|(?:^|[,;(])\W*(?:or|oder|ou|o|not|feel free)\s[^,;()]*|\d ?: ?\d"
    r"|\b(?:(?:adjust|quantity|or more|or less) )?to taste\b|\bdepending on [^,;()]*|\bif using\b"
    r"|\b(?:recipe )?(?:below|above|follows)\b"
)
"""Matches a purpose, a reference, a shake, an alternative, a ratio or a dose in a folded remark."""
_PLAIN_WORDS: Final = APPROXIMATE | DESCRIPTIONS | PREPARATION | SILENT | NUMBER_WORDS
_REMARK_WORDS: Final = (
    DESCRIPTIONS | PREPARATION | SILENT | {"garnish", "optional", "top", "up"}
) - {"ice"}
_WORD: Final = re.compile(r"[^\W\d_¼-¾⅐-⅞]+|%")
_REMARK: Final = re.compile(
    r"\s*[(\[][^()\[\]]*[)\]]|\s*[,;](?!\d).*$|\s+[–—-]\s.*$"
    r"|\s+for (?:shaking|stirring|mixing|muddling|blending)\b.*$"
)
_ASIDE: Final = re.compile(
    r"\([^()]*\)|\b(?:no|nr)\.? ?\d+|\b(?:or|oder|ou|o|from|into|in|about)\s.*"
    r"|,[^,]*\d[^,]* to \d.*",
    re.IGNORECASE,
)
"""Matches text whose numbers describe the same ingredient: `No. 1`, `cut into 8 wedges`."""
_EACH: Final = re.compile(r"^\(?each\b[^,(]*?\w(?:,| and| &) (.+)", re.IGNORECASE)
_EXTRA: Final = re.compile(r"(?:\bplus |\+ ?|\(and )(?:an extra |another )?([^()]+)", re.IGNORECASE)
_SUB_RECIPE: Final = re.compile(r"\((?:\d|(?:or|oder|ou|o) )[^()]*\)", re.IGNORECASE)
"""Matches what an ingredient is made of, or what may replace it."""
_PERCENTAGE: Final = re.compile(r"[1-9][\d.,]* ?%")
_SPELLED_NUMBERS: Final = NUMBER_WORDS | ARTICLES
_JOINING: Final = RANGES | SUMS | {"/", "–", "—", "=", "x", "×"}
_OF: Final = re.compile(
    r"(?:of|with|von|mit)\s+(?:the\s+|an?\s+)?"
    r"|(?-i:de\s+l['’]|de\s+la\s+|de\s+|del\s+|du\s+|des\s+|d['’])",  # De Kuyper is a brand.
    re.IGNORECASE,
)
_NUMBER: Final = re.compile(r"[~≈]?[\d¼-¾⅐-⅞.][\d¼-¾⅐-⅞.,/⁄–—\-x×]*")
_SIZES: Final = frozenset({"small", "large", "big", "good", "full"})
_ROUGH_MEASURES: Final = frozenset(
    {"handful", "splash", "pinch", "dash", "squeeze", "dropper"}
    | {"handfuls", "splashes", "pinches", "dashes", "squeezes", "droppers"}
)
_NOTHING: Final = frozenset({"", "na", "nan", "null", "none"})
_NUMBERED_NAME: Final = re.compile(r"[0-9]{3,}")
"""No drink takes a hundred pieces, so without a unit this begins a name: `1800 tequila`."""
_TOP_HYPHEN: Final = re.compile(r"(?<=\btop)-(?=(?:up|off)\b)", re.IGNORECASE)
_BEFORE_AMOUNT: Final = re.compile(
    r"(?P<label>(?<!\d) ?[:=：] ?|[:=：] | [-–—] )|,? \(?(?=[\d¼½¾⅓⅔.])"
)
_ENDS_NAME: Final = re.compile(r"\d+(?:[:,] | [-–—=] | \(|\d \d)")
"""Matches a name's own number before the amount: `Licor 43 (2 cl)`."""
_LAST_REMARK: Final = re.compile(r"(?<!\)) \([^()\d]*\)$")
_JOINT: Final = re.compile(r" [+/] (?![^(]*\))")


def split_ingredient(line: str) -> DraftLine:
    """Splits a line and detects optional and garnish markers. Never fails: a line without an amount
    is taken as just an ingredient."""
    return _split_ingredient(line[:LENGTH_MAX])


@lru_cache(maxsize=_CACHED_MAX)
def _split_ingredient(line: str) -> DraftLine:
    text = _MARKS.sub("", " ".join(line.split()))
    text = _SQUARE_AMOUNT.sub(r"(\1)", _SPACED_FRACTION.sub(r"\1/\2", text))
    rough = _ROUGH_THEN_EXACT.match(text)
    if rough and fold(rough[1]) in MEASURES and NUMBER_WORDS.isdisjoint(fold(rough[0]).split()):
        text = f"{rough[2]} {text[rough.end() :]}"
    text = _TOP_HYPHEN.sub(" ", _MORE_FOR_GARNISH.sub("", text))
    text = _OPTIONAL_AND_MORE.sub(r"(\1) (", _OTHER_OPTIONAL.sub("", text))
    text, optional = _OPTIONAL.subn(" ", text)
    text, before = _GARNISH_BEFORE.subn("", text.strip(), count=1) if _begins(text) else (text, 0)
    text, behind = _GARNISH_BEHIND.subn("", text.strip())
    text, tops = _TOP_BEHIND.subn("", text.strip())
    is_garnish = bool(before or behind)
    juice = _JUICE.fullmatch(text)
    if juice is not None:
        amount, fruit = _split(juice[1])
        fruit = _FRUIT_WORDS.sub("", _bare(fruit)).strip()
        if fruit.casefold().endswith(("limes", "lemons", "oranges")):
            fruit = fruit[:-1]
        name, amount = _capital(f"{fruit} juice"), f"Juice of {amount or '1'}"
        return DraftLine(name, amount, is_optional=bool(optional), is_garnish=is_garnish)
    amount, ingredient = _split(text)
    is_topped = MEASURES.get(fold(amount)) in (UNSIZED_NAMES["top"], UNSIZED_NAMES["fill"])
    if is_topped and is_recipe_line(ingredient):  # `Top with a splash of soda`
        amount, ingredient = _split(ingredient)
    if amount and (remarked := _REMARK_FIRST.fullmatch(ingredient)):  # `2 (thick) slices lemon`
        amount, ingredient = _split(f"{amount} {remarked[2]} {remarked[1]}")
    if amount and (squeezed := _JUICE_OF_FRUIT.fullmatch(ingredient)):
        ingredient = f"{squeezed[1]} juice"
    if not amount or _begins_name(amount, ingredient) or _is_brand_number(amount, ingredient):
        amount, ingredient = _split_name_first(text)
    if not amount:
        amount = "top up" if tops else "1" if is_garnish else ""
    return DraftLine(
        _capital(_named(ingredient)),
        amount,
        is_optional=bool(optional) or is_garnish,
        is_garnish=is_garnish,
        bare_name=_capital(_bare(ingredient)),
        full_name=_capital(_with_remarks(ingredient, lambda _: True)),
    )


def _begins_name(amount: str, rest: str) -> bool:
    """Returns whether a leading number counts nothing, as in `12 year rum`, `half and half` or a
    lone `50 ml`."""
    first_word, measure = fold(rest).partition(" ")[0], MEASURES.get(fold(rest))
    is_unit = isinstance(measure, Measure) and UNITS[measure.unit].base_unit != "mpc"
    if (is_unit and not _WORD.search(amount)) or fold(rest) in {"and half", "& half"}:
        return True
    is_named = first_word in AFTER_A_NAME
    return amount.isdecimal() and (is_named or _NUMBERED_NAME.fullmatch(amount) is not None)


def _is_brand_number(amount: str, rest: str) -> bool:
    """Returns whether a number word begins a name that has its own amount: `Four Roses 2 oz`."""
    if fold(amount) not in NUMBER_WORDS or not rest[:1].isupper() or rest.endswith(")"):
        return False
    return bool(_split_name_first(rest)[0])


def _split_name_first(text: str) -> tuple[str, str]:
    """Finds an amount after the name: `Gin 50 ml`, `Gin (50 ml)`, `Gin: 50`. A number needs a unit
    or a sign before it, because `Licor 43` is a name."""
    for gap in islice(_BEFORE_AMOUNT.finditer(text, 1), _GAPS_MAX):
        amount = text[gap.end() :].removesuffix(")" * gap[0].endswith("("))
        if not gap["label"] and _ENDS_NAME.match(amount):
            continue
        found, rest = _split(f"{amount} _")  # `_split` expects a name to follow.
        if found and rest == "_" and (gap["label"] or _WORD.search(amount)):
            return found, text[: gap.start()]
    if remark := _LAST_REMARK.search(text):  # `Gin 50 ml (chilled)`
        amount, name = _split_name_first(text[: remark.start()])
        return amount, name + remark[0]
    return "", text


def split_list(cell: str) -> Iterator[str]:
    """Yields the lines of a recipe in one cell: `50 ml gin, 1 lime` or `['Gin', 'Lime']`."""
    line = ""
    for item, follows_comma in cell_items(cell):
        if is_placeholder(item):
            continue
        if follows_comma and len(line) < LENGTH_MAX and _is_remark(item) and _is_measured(line):
            line = f"{line},{item}"
        else:
            yield from _lines_in(line)
            line = item
    yield from _lines_in(line)


def _is_measured(line: str) -> bool:
    return bool(split_ingredient(line).amount)


def _is_remark(text: str) -> bool:
    """Returns whether the text can only be about another line: `freshly squeezed`, `optional`."""
    return set(fold(text[:LENGTH_MAX]).split()) <= _REMARK_WORDS


def _lines_in(item: str) -> list[str]:
    """Separates `4 cl gin + 2 cl rum`, but not `1 oz + 1 tsp gin`."""
    if not item:
        return []
    parts = _JOINT.split(item) if len(item) <= LENGTH_MAX else []
    return parts if len(parts) > 1 and all(map(is_recipe_line, parts)) else split_at_label(item)


def is_placeholder(text: str) -> bool:
    """Returns whether the text only fills an unused cell, as `N/A` or a dash does."""
    return text.strip().strip("-–—").replace("/", "").casefold() in _NOTHING


def split_at_label(line: str) -> list[str]:
    """Separates two ingredients that share a line: `50 ml gin Optional: 1 olive`."""
    label = _LABEL.search(line, endpos=LENGTH_MAX)
    if label is None or not split_ingredient(line[: label.start()]).amount:
        return [line]
    rest = line[label.end() :]
    return [line[: label.start()], rest.removesuffix(")") if label[1] else rest]


def with_remark(name: str, remark: str) -> str:
    """Appends a note that may name another product, such as `almond`. A note that only describes
    the ingredient, such as `40%` or `whole milk`, is dropped."""
    is_plain = only_describes(name[:LENGTH_MAX], _PERCENTAGE.sub("", remark[:LENGTH_MAX]))
    return name if is_plain else f"{name} ({remark})"


def second_ingredient(line: str) -> str:
    """Returns the end of a line if it reads as another line, as in `1 oz syrup 1 egg white`."""
    amount, rest = _split(_MORE_FOR_GARNISH.sub("", _MARKS.sub("", line[:LENGTH_MAX])))
    if amount and (shared := _EACH.match(rest)):
        return shared[1]
    extra = _EXTRA.search(_SUB_RECIPE.sub("", rest))
    if amount and extra and is_recipe_line(extra[1]):
        return extra[1]
    words = _ASIDE.sub("", rest).split() if amount else []
    named = fold(" ".join(takewhile(lambda word: not _NUMBER.match(word), words))).split()[:-1]
    ends = (
        " ".join(words[at:])
        for at in range(1, len(words))
        if _NUMBER.fullmatch(words[at]) or fold(words[at - 1]) in SUMS
    )
    # `lime juice, 1 lime` restates the amount.
    others = (end for end in ends if fold(_split(end)[1]).removesuffix("s") not in named)
    return next(filter(is_recipe_line, others), "")


def is_recipe_line(text: str) -> bool:
    """Returns whether the text measures an ingredient (`20 ml cream`) or counts one (`8 mint
    leaves`). A number in a brand (`3 Stars rum`) or a pack size (`12 oz can`) does neither."""
    amount, name = map(fold, _split(text[:LENGTH_MAX]))
    words = _bare(name).split()
    if not amount or not words or words[0] in AFTER_A_NAME:
        return False
    unit = amount.split()[-1].strip(".")
    if unit in OWN_UNITS or words[0] in OWN_UNITS:
        return True
    if unit in MEASURES:
        return MEASURES[unit] != Measure("piece") and words[0] not in MEASURES
    return len(words) > 1 and isinstance(MEASURES.get(words[-1]), Measure)


def _begins(text: str) -> bool:
    return _GARNISH_BEFORE.match(text.strip()) is not None


@lru_cache(maxsize=_CACHED_MAX)
def _split(text: str) -> tuple[str, str]:
    chinese = split_chinese(text)
    if chinese is not None:
        return chinese
    words = _SLASH.sub(" / ", _CONTAINER_SIZE.sub(r"\1 (\2)", _GLUED.sub(" ", text))).split()
    end, numbers_end = 0, 0
    has_number = has_unit = False
    while end < len(words):
        word = fold(words[end]).strip(".,;:")
        if words[end].startswith("("):
            closing = next((n for n in range(end, len(words)) if words[n].endswith(")")), None)
            inside = "" if closing is None else " ".join(words[end : closing + 1])
            if closing is None or not has_number or not _restates_amount(inside):
                break
            end = closing + 1
            continue
        is_number = _NUMBER.fullmatch(word) is not None or word in _SPELLED_NUMBERS
        if is_number and not has_unit:
            has_number = True
            end = numbers_end = end + 1
            continue
        if _joins(words, end) and has_number:
            has_unit = False
            end += 1
            continue
        if (word in APPROXIMATE or _sizes_measure(words[end : end + 2])) and not has_unit:
            end += 1
            continue
        length = 0 if has_unit else _unit_length(words, end)
        if not length:
            break
        has_unit = True
        end += length
    if (
        end == len(words)
        or fold(words[numbers_end]).strip(",;") in OWN_UNITS
        or (has_unit and _counts_itself(words[end - 1], words[end]))
    ):
        # In `1 egg, beaten` or `2 slices`, the measure word is the ingredient.
        end = numbers_end
    amount, rest = " ".join(words[:end]), " ".join(words[end:])
    if not has_number and (not has_unit or _needs_number(amount, rest)):
        return "", text
    return amount, rest


def _restates_amount(brackets: str) -> bool:
    """Detects `(60 ml)`. In `(1 cm thick)`, the number is a length."""
    return bool(_NUMBER.search(brackets)) and LENGTHS.isdisjoint(_WORD.findall(fold(brackets)))


def _sizes_measure(pair: list[str]) -> bool:
    """Detects `big splash` and `small handful`."""
    return fold(pair[0]) in _SIZES and fold(pair[-1]) in _ROUGH_MEASURES


def _counts_itself(measure: str, following: str) -> bool:
    """Returns whether only a remark follows a counted word: `4 berries (such as raspberries)`."""
    is_remark = measure.endswith(",") or following.startswith("(")
    return is_remark and MEASURES.get(fold(measure).strip(",")) == Measure("piece")


def _needs_number(measure: str, rest: str) -> bool:
    """Returns whether a word is a measure only after a number, or before "of". `El Dorado` is a
    rum, but `2 EL` are tablespoons."""
    found = MEASURES.get(fold(measure).strip(".,;:"))
    is_before_of = fold(rest).startswith("of ")
    return isinstance(found, Measure) and not found.stands_alone and not is_before_of


def _joins(words: list[str], at: int) -> bool:
    """Returns whether this word joins two amounts: `1 to 2 oz`, `30 ml / 1 oz`."""
    if at + 1 >= len(words) or fold(words[at]) not in _JOINING:
        return False
    return _NUMBER.match(words[at + 1]) is not None


def _unit_length(words: list[str], start: int) -> int:
    """Returns the number of words in the longest measure at `start`, or 0 if there is none."""
    folded = [fold(word).strip(".,;:") for word in words[start : start + WORDS_MAX]]
    for length in range(len(folded), 0, -1):
        spelled = " ".join(folded[:length])
        if spelled in MEASURES or (spelled == "t" and start):  # `tokens` tells `T` from `t`.
            return length
    return 0


def _named(text: str) -> str:
    """Returns the name with each remark that may make it another product: `rum (Malibu)`."""
    bare = _bare(text)
    return _with_remarks(text, lambda remark: not only_describes(bare, remark))


@lru_cache(maxsize=_CACHED_MAX)
def _bare(text: str) -> str:
    return _with_remarks(text, lambda _: False)


def _with_remarks(text: str, is_kept: Callable[[str], bool]) -> str:
    """Strips a leading "of", and the remarks that are not kept."""
    name = _FRESH.sub("", _OF.sub("", text, count=1) if _OF.match(text) else text)
    first, comma, after = name.partition(", ")
    if comma and is_adjectives(first) and not _is_remark(after):  # `large, thick orange peel`
        name = f"{first} {after}"
    rest = _REMARK.sub(lambda found: found[0].replace(" )", ")") * is_kept(found[0]), name)
    return rest.strip(" .,;:*") or name.strip()


def is_adjectives(text: str) -> bool:
    """Detects `large` and `fresh ripe`, which need a name after them."""
    return set(fold(text).split()) <= (DESCRIPTIONS | _SIZES) - {"ice"}


def only_describes(name: str, remark: str) -> bool:
    """Returns whether every word of the remark is known to leave the product as it is. An unknown
    word may be a flavour or an allergen, and a number on its own a strength."""
    text = _ADVICE.sub("", fold(remark))
    words, own = _WORD.findall(text), {word.removesuffix("s") for word in fold(name).split()}
    if not words:
        return not any(map(str.isdecimal, text))
    return all(
        word in _PLAIN_WORDS
        or word.removesuffix("s") in own
        or MEASURES.get(word) not in (None, Measure("piece"))  # A piece may be an egg or a cookie.
        for word in words
    )


def _capital(name: str) -> str:
    return name[:1].upper() + name[1:]
