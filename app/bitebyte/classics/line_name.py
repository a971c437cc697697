"""Reads the name on a home bar's recipe line: its kind, preferred brand, alternatives and note.

A name has a head, such as `gin` or `lemon or lime juice`, and may have asides in brackets, after a
comma or after `such as`. A head asks for its kind if its other words only describe a bottle of it
(`brut sparkling wine`) or are a brand. A head that names no product, such as
`base spirit`, asks for the kinds beside it. Otherwise the first rule that fits decides an aside:

1. After `or` or `sub`, it lists alternatives.
2. If it makes the head another kind, the line asks for that: `rum (overproof)`.
3. Advice and preparation are the note.
4. A brand is preferred. Its own kind replaces a heading, or a kind other than a liqueur that it
   does not count as, and goes before a general kind such as whisky.
5. So is the capitalised name of any product beside an alcoholic kind, unless it adds a flavour.
   A mere wish for a strength or a bottle is the note: `rye (preferably 100 proof)`.
6. Anything else stays in the name, which then means a product of its own. An unknown word may be a
   flavour, an allergen or a strength, and a drink that is sold out is better than a wrong one.
"""

import functools
import re
from dataclasses import dataclass, replace
from itertools import dropwhile
from typing import Final

from bitebyte.classics.bottle_labels import is_flavour, is_telling, read_label, respell
from bitebyte.classics.library import library
from bitebyte.classics.links import counts_as, is_heading, served_by
from bitebyte.classics.product_names import base_unit_of_kind
from bitebyte.classics.typed_name import TypedName, typed_name
from bitebyte.classics.vocabulary import cached, name_words, vocabulary
from bitebyte.measures.ingredient_text import LENGTH_MAX, only_describes

_OPTIONS_MAX: Final = 8
"""More than any recipe lists. It bounds the work for one name."""
_BRAND_WORDS_MAX: Final = 10
_USUAL_ABV_SPREAD_PERMILLE: Final = 30
"""A stated strength this close to its kind's, as in `gin (40%)`, makes no other drink."""

_TYPO_LENGTH_MIN: Final = 9
"""A shorter word that is one letter from a kind may be another product, such as `amaretti`."""
_RICHNESS: Final = "rich semi heavy thick"
_SYRUP_RECIPE: Final = "combine equal parts sugar to hot water"

_EXAMPLE: Final = (
    r"such as|like|preferably|ideally|e\. ?g\.?|i\.e\.|eg\.?|for example"
    r"|z\. ?b\.?|zum beispiel|am besten"
    r"|vorzugsweise|bevorzugt|por ejemplo|p\. ?ej\.?|preferiblemente|preferentemente"
    r"|de preferencia|de préférence|par exemple|p\. ?ex\.?|idéalement"
)
_ASIDE: Final = re.compile(
    r"[(\[\uff08]([^()\[\]\uff08\uff09]*)(?:[)\]\uff09]|$)|[,;\uff0c](?!\d)|\s[\u2013\u2014-]\s"
    rf"|(?<!\bI)(?<!\bwe)(?<!\byou)\s(?=(?:{_EXAMPLE})\s)",
    re.IGNORECASE,
)
_CUE_BEFORE: Final = re.compile(
    rf"(?:(?:{_EXAMPLE}|(?:i|we) (?:\w+ )?(?:used?|like|love|prefer|recommend|suggest)(?: using)?"
    r"|^[\w'/ ]+ uses|try"
    r"|ich (?:nehme|verwende)|wie|(?:yo )?uso|como|j['\u2019]utilise|comme)[\s:,]+"
    r"|推荐|最好用?|例如|比如|我用|如)+",
    re.IGNORECASE,
)
_CUE_BEHIND: Final = re.compile(
    r"\s+(?:(?:is )?(?:recommended|preferred|preferable|best)|preferably|ideally"
    r"|works (?:well|best|great)"
    r"|if (?:possible|available|you have it)|(?:or|oder|ou|o) (?:similar|equivalent|ähnlich\w*"
    r"|similaire|équivalent))$",
    re.IGNORECASE,
)
_OR: Final = re.compile(
    r",?\s+(?:(?i:and/or|or|oder|ou)|o|u)\s+|或者?|(?<=[^\W\d]{3}) ?/ ?(?=[^\W\d])"
)
_OR_FIRST: Final = re.compile(
    r"(?:(?:(?:or|oder|ou|o|(?:you )?can(?: also)?(?= use| sub| be (?:sub|rep)))\s+)+"
    r"|(?=sub(?:stitute)? (?!for)))"
    r"(?:(?:use|sub|substitute|be substituted|be replaced)(?: with| by)?\s+)?|或者?",
    re.IGNORECASE,
)
_ANOTHER: Final = re.compile(r"(?:an?|any|some|your|(?:any |an)?other)\s+(?!other)", re.IGNORECASE)
_FREE_CHOICE: Final = re.compile(
    r"\s*(?:\b(?:optional|(?:to|for) (?:taste|top|topping|garnish|serve)|(?:of )?(?:your )?choice"
    r"|your favou?rite|any (?:kind|brand|type)(?: will do)?|store[- ]bought"
    r"|(?:(?:straight )?from|(?:stored |kept )?in) the (?:freezer|fridge)|(?:low|high)[- ]end"
    r"|(?:nearly|almost) (?:done|empty|full|gone)|(?:un)?opened|slapped"
    r"|recipe (?:below|follows)|nach geschmack|al gusto|au goût)\b|适量)",
    re.IGNORECASE,
)
_DIGRESSION: Final = re.compile(r"(?:notes? of|(?:ideal|good|great) (?:for|with)|can also) ", re.I)
_OTHER_DRINK: Final = re.compile(r"(.+?) for (?:an? |the )?[A-Z]")
"""Matches the kind that would make another drink: `vodka for a Godmother`."""
_SENTENCE: Final = re.compile(
    r"\b(?:i|we|you|your|is|are|be|if|will|works?|depending|amount|ich|ist|wenn|si|es|est)\b",
    re.IGNORECASE,
)
"""Marks an aside as a sentence, whose unknown words are ordinary ones."""
_STRENGTH: Final = re.compile(r"\s*\d[\d.,]* ?(?:%|proof\b)(?: ?(?:abv|vol)\b\.?)?", re.IGNORECASE)
_PIECES: Final = re.compile(r"[\u4e00-\u9fff]|[^\s\u4e00-\u9fff]+\s*")
"""Splits into words, of which each Chinese character is one."""


@dataclass(frozen=True, slots=True)
class LineName:
    name: str
    """The ingredient or kind that the line asks for first."""
    preferred: str = ""
    alternatives: tuple[str, ...] = ()
    """The catalogue's names for kinds, and any other name as it was written."""
    note: str = ""


@cached
def read_line_name(text: str) -> LineName:
    """Never fails. A name with nothing to take apart, such as a bare brand, is returned whole."""
    head, asides = split_asides(" ".join(text[:LENGTH_MAX].split()))
    if not head or text.lstrip().startswith(("(", "[")):
        return LineName(text)
    if examples := _examples(head, asides[:_OPTIONS_MAX]):
        return LineName(examples[0], alternatives=examples[1:])
    line = _read_head(head)
    for aside in asides[:_OPTIONS_MAX]:
        line = _with_aside(line, aside, is_list=bool(_OR.search(text)))
    first = typed_name(line.name)
    is_brand = not first.product.plain_kind and _is_known_brand(line.name)
    if line.alternatives and is_brand and _is_shared(_kind(first)):  # `Cointreau or triple sec`
        line = replace(line, name=_kind(first), preferred=_brand_in(line.name, "", first))
    own = _plain_kind(line.name)
    others = tuple(name for name in dict.fromkeys(line.alternatives) if name != own)
    if line == LineName(" ".join((head, *(f"({aside})" for aside in asides)))):
        return LineName(text)
    return replace(line, alternatives=others)


def _examples(head: str, asides: list[str]) -> tuple[str, ...]:
    """Returns the kinds that are listed beside a placeholder, unless one is unknown."""
    if _plain_kind(head) or not vocabulary().placeholders.issuperset(name_words(head)):
        return ()
    listed = (_without(_CUE_BEFORE, f"{aside} ").strip().removesuffix("etc") for aside in asides)
    names = [name for aside in listed for name in _OR.split(_without(_OR_FIRST, aside)) if name]
    form = " juice" if "juice" in name_words(head) else ""
    kinds = [_plain_kind(name.removesuffix(form) + form) for name in names[:_OPTIONS_MAX]]
    return tuple(dict.fromkeys(kinds)) if all(kinds) else ()


def split_asides(text: str) -> tuple[str, list[str]]:
    """Returns the head and the asides. The head goes on after a bracket: `dry (white) wine`."""
    parts, asides, start = [""], list[str](), 0
    for found in _ASIDE.finditer(text):
        parts[-1] += text[start : found.start()]
        start = found.end()
        if found[1] is None:
            parts.append("")
        else:
            asides += re.split(r"[,;\uff0c](?!\d)", found[1])
    parts[-1] += text[start:]
    head, *rest = (" ".join(part.split()).strip(" .:*!") for part in (*parts, *asides))
    return head, [aside for aside in rest if aside]


def _read_head(head: str) -> LineName:
    options = _completed(_OR.split(_CUE_BEHIND.sub("", head), _OPTIONS_MAX))
    if len(options) == 1:
        return _read_option(options[0])
    if not any(_kind(_uncut(option)) for option in options):
        return LineName(head)
    line = _read_option(options[0])
    for option in options[1:]:
        line = _with_alternative(line, option)
    return line


def _completed(options: list[str]) -> list[str]:
    """Repeats the words that the options share: `lemon or lime juice`, `ginger ale or beer`."""
    if len(options) > 1:
        options = [_without_advice(option) for option in options]
    done = [_with_ending(option, options[-1]) for option in options[:-1]] + options[-1:]
    return done[:1] + [_with_beginning(option, done[0]) for option in done[1:]]


def _with_ending(option: str, last: str) -> str:
    if option.endswith("-"):  # `Zitronen- oder Limettensaft`
        compounds = (option[:-1] + last[at:] for at in range(len(last) - 1, 0, -1))
        return next((name for name in compounds if _plain_kind(name)), option[:-1])
    pieces, gap = _PIECES.findall(last), " " if option.isascii() or " " in last else ""
    joined = [option + gap + "".join(pieces[at:]) for at in range(1, len(pieces))]
    own, other = _kind(typed_name(option)), _kind(typed_name(last))
    if (own and " " in option) or last.casefold().endswith(option.casefold()):
        return option
    if found := next((name for name in joined[::-1] if _plain_kind(name) not in ("", own)), ""):
        return found
    if own and joined and _is_cut(pieces[-1]):  # `lemon or lime wedge`
        return joined[-1]
    is_whole = own and base_unit_of_kind(own) in ("ul", base_unit_of_kind(other))
    is_named = " " in option or _is_known_brand(option)
    return option if is_whole or is_named or not joined else joined[0]


def _with_beginning(option: str, first: str) -> str:
    pieces, own = _PIECES.findall(first), _plain_kind(option)
    joined = ("".join(pieces[:at]) + option for at in range(len(pieces) - 1, 0, -1))
    known = library().kinds.get(own)
    if known and known.group == "spirits":  # `spiced rum or vodka` does not mean a spiced vodka.
        return option
    if own and name_words(option)[-1:] == name_words(first)[-1:]:  # `honey syrup or ginger syrup`
        return option
    others = ("", own, _plain_kind(first))
    return next((name for name in joined if _plain_kind(name) not in others), option)


def _read_option(name: str) -> LineName:
    """Reads `Tanqueray gin` like `gin (Tanqueray)`. An unknown word there may be a flavour."""
    pieces, whole = _PIECES.findall(name), typed_name(name)
    if whole.product.plain_kind or whole.product.sizes:
        return LineName(name)
    cuts = [("".join(pieces[:at]), "".join(pieces[at:])) for at in range(1, len(pieces))]
    if line := _described(whole, next((rest for _, rest in cuts if _plain_kind(rest)), "")):
        return line
    for brand, kind in (*cuts, *(cut[::-1] for cut in reversed(cuts))):
        # The `Citron` of `Absolut Citron` is no kind of its own there.
        is_kind = typed_name(kind).is_family or _are_alike(_plain_kind(kind), whole.product.kind)
        if is_kind and (_is_known_brand(brand) or _begins_with_brand(whole, brand, kind)):
            return _preferring(LineName(kind.strip()), brand.strip()) or LineName(name)
    return LineName(name if whole.product.kind else _misspelled_kind(name) or name)


def _misspelled_kind(name: str) -> str:
    words = name_words(name)
    pairs = zip(words, respell(words), strict=True)
    fixed = [known if len(known) >= _TYPO_LENGTH_MIN else word for word, known in pairs]
    return _plain_kind(" ".join(fixed)) if fixed != list(words) else ""


def _described(typed: TypedName, ending: str) -> LineName | None:
    """Returns the line for the name's kind, or else for that of its `ending`, if all other words
    are known to make no other product. A soft drink's style is preferred, as a brand would be."""
    known, product = vocabulary(), typed.product
    kind = typed.recognition.kind or library().kinds.get(_plain_kind(ending))
    if kind is None or product.abv_permille is not None or _is_known_brand(typed.text):
        return None
    words = product.own_words if typed.recognition.kind else product.words - set(name_words(ending))
    styles = set(name_words(" ".join(kind.qualifiers)))
    if kind.abv_permille:
        styles = (styles - known.telling) | known.characters
    elif kind.group == "syrups":
        styles.update(name_words(_RICHNESS), filter(str.isdecimal, words))
    if not words <= styles | known.grades:
        return None
    said = " ".join(x for x in typed.text.split() if not words.isdisjoint(name_words(x)))
    is_note = kind.abv_permille or kind.is_food or words <= known.grades
    return LineName(kind.name, note=said) if is_note else LineName(kind.name, preferred=said)


def _begins_with_brand(typed: TypedName, brand: str, kind: str) -> bool:
    """Detects a brand that is listed only with its kind (`Aviation gin`), or that is written as a
    name (`Dry Fly vodka`, `Fee's orange bitters`). Any line may begin with one capital."""
    if not (typed.text.startswith(brand) and typed.recognition.kind):
        return False
    is_name = len(brand.split()) > 1 and brand.istitle() and kind.islower()
    is_name = is_name or brand.rstrip().endswith(("'s", "\u2019s"))
    return _has_alcohol(typed.product.kind) and (is_name or _is_known_brand(typed.text))


def _with_alternative(line: LineName, option: str) -> LineName:
    """An option with an amount of its own cannot be poured like the line, so it is only advice."""
    name = _CUE_BEHIND.sub("", _without(_ANOTHER, option))
    typed = _uncut(name)
    kind = _kind(typed)
    if typed.product.sizes or name[:1].isnumeric() or (not kind and is_advice(line.name, name)):
        return _noted(line, option)
    is_kind = typed.product.plain_kind or (_is_shared(kind) and _is_known_brand(name))
    return replace(line, alternatives=(*line.alternatives, kind if is_kind else name))


def _with_aside(line: LineName, aside: str, *, is_list: bool) -> LineName:
    if found := _OR_FIRST.match(aside):
        options = _OR.split(aside[found.end() :], _OPTIONS_MAX)
        for option in _completed([line.name, *options])[1:]:
            is_known = _kind(typed_name(option))
            line = _with_alternative(line, option) if is_known else _noted(line, aside)
        return line
    said = _CUE_BEHIND.sub("", _without(_CUE_BEFORE, aside))
    is_wish, head = said != aside, line.name
    first, *others = _OR.split(said, _OPTIONS_MAX)
    if styled := _styled(line, first, is_wish=is_wish):
        kinds = (_plain_kind(f"{other} {head}") for other in others)
        return replace(styled, alternatives=(*filter(None, kinds), *styled.alternatives))
    if is_advice(head, said):
        return _noted(line, aside)
    if preferring := _preferring(line, first, is_wish=is_wish):
        return _noted(line, aside) if line.preferred and preferring.name == head else preferring
    if is_list and _kind(typed_name(head)) and _plain_kind(first):  # `gin, vodka or rum`
        return functools.reduce(_with_alternative, (first, *others), line)
    joined = typed_name(f"{first} {head}")
    is_same = joined.recognition.is_exact and _kind(joined) == _plain_kind(head) and not others
    if is_same and _has_usual_strength(joined):
        return _noted(line, aside)  # `tequila (100% agave)`
    if not (others or line.preferred) and _is_product_of(head, said):
        return replace(line, preferred=_brand_in(said, head, joined))
    if is_wish and _is_wish_for_bottle(head, said):
        return _noted(line, aside)
    return replace(line, name=f"{head} ({said if _is_known_brand(said) else aside})")


def _is_product_of(head: str, text: str) -> bool:
    """Returns whether the text reads as a bottle's own name, with nothing that says it is not the
    head's kind: `Mezcal (Casa Norte de San Luis)`, but not `vodka (Norte Vanilla)`."""
    kind, named = _plain_kind(head), typed_name(text)
    capitals = [word for word in text.split() if word[0].isupper()]
    if not (_is_shared(kind) and _has_alcohol(kind)) or len(capitals) < 2:
        return False
    stated = named.product.abv_permille
    if named.is_alcohol_free or stated is not None or len(text.split()) > _BRAND_WORDS_MAX:
        return False
    if (own := _kind(named)) and own != kind and own not in served_by(kind):
        return False
    known = vocabulary()
    words = set(name_words(text)) - known.own_words[kind] - known.neutral
    has_name = any(not is_telling(word) for word in words.difference(*known.strength_marks))
    return has_name and not any(is_flavour(word) or word in known.forms for word in words)


def _is_wish_for_bottle(head: str, text: str) -> bool:
    """Returns whether the text has only names and strengths, beside an alcoholic kind."""
    kind, known = _plain_kind(head), vocabulary()
    if not (_is_shared(kind) and _has_alcohol(kind)) or typed_name(text).is_alcohol_free:
        return False
    plain = _plain_words(kind).union(name_words("or"), *known.strength_marks)
    lower = name_words(" ".join(word for word in text.split() if word.islower()))
    has_flavour = any(map(is_flavour, set(name_words(text)) - plain))
    return not has_flavour and all(word in plain or word.isdecimal() for word in lower)


def _plain_words(kind: str) -> frozenset[str]:
    """Returns the words that only repeat, praise or explain the kind."""
    known, group = vocabulary(), library().kinds[kind].group
    words = known.own_words[kind] | known.filler | known.grades
    if group == "syrups":
        return words.union(name_words(_SYRUP_RECIPE), "12345")
    return words | known.characters if _has_alcohol(kind) else words


def _styled(line: LineName, style: str, *, is_wish: bool) -> LineName | None:
    """Returns the line for the kind that the style makes of it. A wish falls back on its own."""
    own, kind = _plain_kind(line.name), _plain_kind(f"{style} {line.name}")
    is_open = not _is_shared(own) and (typed_name(line.name).is_family or is_heading(own))
    if is_open and not _is_shared(kind) and _has_alcohol(_plain_kind(style)):
        kind = _plain_kind(style)  # `Amaro (Campari)`
    if not kind or kind == own or (own and base_unit_of_kind(own) != base_unit_of_kind(kind)):
        return None
    fallback = (
        (own,) if is_wish and _is_shared(own) and _has_alcohol(own) and _has_alcohol(kind) else ()
    )
    return replace(line, name=kind, alternatives=(*fallback, *line.alternatives))


def _preferring(line: LineName, brand: str, *, is_wish: bool = False) -> LineName | None:
    """Returns the line with this brand preferred, or None unless it is one of a shared kind."""
    head, is_known = typed_name(line.name), _is_known_brand(brand)
    own = head.product.plain_kind
    joined = typed_name(f"{brand} {own if own and head.is_family else line.name}")
    if len(brand.split()) > _BRAND_WORDS_MAX:
        return None
    if is_known:
        is_open = head.is_family or is_wish or own
        read = joined if _kind(joined) or not is_open else typed_name(brand)
        kind = _kind(read) or (own if joined.product.kind == own else "")
        if read is not joined and _is_other_liqueur(kind, own):
            return None  # Its maker may sell both, so the brand does not say which is meant.
    else:
        read, known = joined, library().kinds.get(own)
        is_name = any(map(str.isupper, brand)) or (_is_known_brand(joined.text) and own)
        is_name = is_name and joined.product.own_words
        has_strength = joined.recognition.lacks_only_strength or joined.product.abv_permille
        is_branded = known is not None and not known.is_food and not has_strength
        kind = own if is_name and is_branded and joined.product.kind == own else ""
    if not _is_shared(kind) or (joined.is_alcohol_free and _has_alcohol(kind)):
        return None
    if read.product.plain_kind:  # The brand is a kind of its own, such as Campari.
        return replace(line, name=kind)
    line = replace(line, preferred=_brand_in(brand, line.name, read))
    if not _is_shared(own) or (kind != own and kind not in served_by(own)):
        return replace(line, name=kind)
    if kind == own or not library().kinds[own].is_general:
        return line
    # For `Ardbeg whisky`, another Islay is closer than another Scotch, and that than a bourbon.
    between = (name for name in counts_as(kind) if name in served_by(own))
    general = (name for name in between if library().kinds[name].is_general)
    return replace(line, name=kind, alternatives=(*general, own, *line.alternatives))


def _brand_in(text: str, head: str, product: TypedName) -> str:
    """Trims the words that a bottle's name may leave out: `Tanqueray London Dry`."""
    words = _STRENGTH.sub("", text).split()
    own_words = product.product.own_words
    places = [at for at, word in enumerate(words) if not own_words.isdisjoint(name_words(word))]
    words = words[: places[-1] + 1] if places else words
    repeated = set(name_words(f"the {head}"))
    return " ".join(dropwhile(lambda word: repeated.issuperset(name_words(word)), words))


def _is_known_brand(text: str) -> bool:
    label = read_label(name_words(text))
    brands = (phrase.required for phrase in label.phrases if phrase.is_brand)
    is_maker = not vocabulary().all_makers.isdisjoint(label.spans)
    return is_maker or any(words.issubset(label.words) for words in brands)


def is_advice(head: str, text: str) -> bool:
    """Returns whether the text beside a name is known to make no other product of it."""
    if (other := _OTHER_DRINK.match(text)) and _plain_kind(other[1]):
        return True
    if only_describes(head, _FREE_CHOICE.sub("", text)) or _DIGRESSION.match(text):
        return True
    words, kind = set(name_words(text)).difference(name_words(head)), _plain_kind(head)
    if _is_shared(kind) and words <= _plain_words(kind):
        return True
    is_telling = any(word in vocabulary().telling or word[:1].isdigit() for word in words)
    is_other = is_telling or typed_name(text).is_alcohol_free or _is_known_brand(text)
    return _SENTENCE.search(text) is not None and not is_other


def _without_advice(option: str) -> str:
    last = max(_FREE_CHOICE.finditer(option), key=lambda found: found.end(), default=None)
    return option[: last.start()] if last and last.start() and last.end() == len(option) else option


def _uncut(name: str) -> TypedName:
    """Reads `lime wedge` as its fruit, unless the cut is a kind of its own."""
    food, _, last = name.rpartition(" ")
    is_cut = _is_cut(last) and _plain_kind(food) and not _plain_kind(name)
    return typed_name(food if is_cut else name)


def _is_cut(word: str) -> bool:
    return not vocabulary().cuts.isdisjoint(name_words(word))


def _has_alcohol(kind: str) -> bool:
    return kind in library().kinds and library().kinds[kind].abv_permille > 0


def _has_usual_strength(typed: TypedName) -> bool:
    usual, stated = library().kinds[_kind(typed)].abv_permille, typed.product.abv_permille
    return stated is None or abs(stated - usual) <= _USUAL_ABV_SPREAD_PERMILLE


def _kind(typed: TypedName) -> str:
    """Returns the name's kind, if at most its strength is in doubt."""
    return typed.product.kind if typed.recognition.named_kind else typed.product.plain_kind


def _plain_kind(name: str) -> str:
    return typed_name(name.strip()).product.plain_kind


def _is_shared(kind: str) -> bool:
    """Returns whether the catalogue has the kind, and its bottles replace each other."""
    return kind in library().kinds and not is_heading(kind)


def _is_other_liqueur(kind: str, own: str) -> bool:
    is_liqueur = _is_shared(own) and library().kinds[own].group == "liqueurs"
    return is_liqueur and kind not in (own, *served_by(own), *counts_as(own))


def _are_alike(kind: str, other: str) -> bool:
    kinds = library().kinds
    return kind in kinds and other in kinds and kinds[kind].group == kinds[other].group


def _without(beginning: re.Pattern[str], text: str) -> str:
    found = beginning.match(text)
    return text[found.end() :] if found else text


def _noted(line: LineName, note: str) -> LineName:
    return line if note in line.note else replace(line, note=f"{line.note}, {note}".lstrip(", "))
