"""Matches an ingredient to a kind by its name and strength: `Tanqueray` is gin.

A wrong match puts a wrong drink on the menu, or calls an alcoholic one alcohol-free. So a name does
not match if it also names another product (`Rhubarb gin`, `Bacardi Mojito`), or if the strength
contradicts it: the kind is then only a candidate to ask about. A name that leaves the strength open
(`Harbour seltzer`) is an uncertain match. Only whole words count, in any order.
"""

import functools
import re
from collections.abc import Iterable, Iterator
from typing import Final, NamedTuple

from bitebyte.classics.library import Kind, library
from bitebyte.classics.vocabulary import (
    Family,
    Phrase,
    Words,
    is_misspelling,
    name_words,
    vocabulary,
    without_links,
)

_NAMES_CACHED_MAX: Final = 4_096
"""A large bar has 300 ingredients, and every change on its shelf page matches all of them."""
_PHRASE_WORDS_MAX: Final = 10
"""The most words in the name of a drink or maker. Each Chinese character counts as a word."""
_UNBRANDED: Final = frozenset({"kitchen", "garnishes"})
"""Groups in which an unknown word indicates a different product, not a brand: `Oat cream`."""
_COMPOUND_PART_MIN: Final = 5

_ABV_PERMILLE_BY_GROUP: Final = {"spirits": range(300, 801), "liqueurs": range(105, 801)}
"""Premixed drinks are sold at up to 10 %, and bottled cocktails seldom reach 30 %."""
_PROOFS: Final = range(50, 200)
"""Bare numbers that may be a proof, as in `Bacardi 151`."""
_STRENGTHS: Final = range(31, _PROOFS.stop)
"""Bare numbers that may be an ABV or a proof."""
_ALCOHOL_FREE_PERMILLE_MAX: Final = 5
_AGES: Final = range(5, 31)
"""Numbers that may be an age. A younger rum is often white."""

_SIZE: Final = re.compile(
    r"\b(?:[0-9]+ ?[x\u00d7] ?)?[0-9]+(?:[.,][0-9]+)? ?"
    r"(?:[mcd]?l|ltr?|lit(?:re|er)s?|(?:fl\.? ?)?oz|k?g|pack|pk)\b"
    r"|\b0[.,][1-9][0-9]*(?![0-9]| ?%)|\b[0-9]+ ?x\b|\bx ?[0-9]+\b",
    re.I,
)
_PERCENT: Final = re.compile(r"(?<![0-9])([0-9]{1,3})(?:[.,]([0-9]+))? ?[%\u00b0]")
_PROOF: Final = re.compile(r"\b([0-9]{2,3})[ -]?proof\b", re.I)
_ZERO: Final = re.compile(r"(?<![0-9.,])0(?:[.,]0+)?(?![.,]?[0-9])")
"""A zero without a percent sign, as in `Gordon's 0.0`, but not in `Vodka 2.0` or `0.7`."""
_GLUED_AGE: Final = re.compile(r"(?<=[0-9])(?:yo?|yrs?)\b", re.I)

_MAYBE_ALCOHOLIC: Final = "seltzer beer 啤"
"""Hard seltzer and alcoholic ginger beer are often listed under the name of the soft drink."""


class KindMatch(NamedTuple):
    """The kind of an ingredient. An uncertain match must be confirmed before it is used."""

    kind: Kind
    is_certain: bool
    abv_permille: int
    """The declared ABV, falling back to the one in the name and then to the kind's typical ABV."""


class Recognition(NamedTuple):
    """A match, candidates to ask about, or neither."""

    match: KindMatch | None
    candidates: tuple[Kind, ...]
    """The kinds that the name may mean, best first. Empty if the match is certain."""
    is_exact: bool = False
    """Whether the match is certain and every word is known. Only then may allergens or a strength
    be assumed: the unknown word in `Oyster gin` need not be a brand."""

    @property
    def kind(self) -> Kind | None:
        """The kind, if it is certain."""
        return self.match.kind if self.match is not None and self.match.is_certain else None


class _Label(NamedTuple):
    """A name, and what the vocabulary finds in it."""

    words: Words
    spans: dict[Words, int]
    """Each run of words, and where it first starts."""
    phrases: list[Phrase]
    families: list[Family]
    """The families that it names, itself or by a maker."""


class _Reading(NamedTuple):
    """A label read as one kind."""

    kind: Kind
    phrases: list[Phrase]
    others: frozenset[str]
    """The words that the kind does not explain."""
    overrules_brand: bool
    is_contradicted: bool


@functools.lru_cache(maxsize=_NAMES_CACHED_MAX)
def recognise(name: str, abv_permille: int | None = None) -> Recognition:
    """Matches a name, and the strength if one is declared, to a kind or to candidates.

    A match is never uncertain when a strength is declared, so declaring one settles any doubt.
    """
    label = _label(_words(name))
    readings = _readings(label)
    fitting = [one for one in readings if not one.is_contradicted]
    best = [one for one in fitting if _rank(one) == _rank(fitting[0])]
    stated = _stated_abv_permille(name)
    found = _match(best[0], label, stated, abv_permille) if len(best) == 1 else None
    if found is not None:
        if not found.is_certain:
            return Recognition(found, (found.kind,))
        is_exact = all(
            word[0].isdigit() and not _is_in(word, _STRENGTHS) for word in best[0].others
        )
        return Recognition(found, (), is_exact)
    candidates = _candidates(label, readings)
    if not candidates and (respelled := _respelled(label.words)) != label.words:
        label = _label(respelled)
        candidates = _candidates(label, _readings(label))
    return Recognition(None, candidates)


def identify(name: str, abv_permille: int | None = None) -> KindMatch | None:
    """Returns the match of `recognise`, or None if there are at most candidates."""
    return recognise(name, abv_permille).match


def kind_of(name: str) -> Kind | None:
    """Returns the kind of an ingredient with no declared ABV, or None if it is uncertain."""
    return recognise(name).kind


def abv_by_name(name: str) -> int | None:
    """Returns the ABV that the name states, or the kind's if nothing suggests another."""
    found = recognise(name)
    if found.match is None or not found.match.is_certain:
        return None
    is_known = found.is_exact or _stated_abv_permille(name) is not None
    return found.match.abv_permille if is_known else None


def states_abv(name: str, abv_permille: int | None) -> bool:
    """Returns whether the name itself gives this strength, as a percentage or a proof."""
    return abv_permille is not None and _stated_abv_permille(name) == abv_permille


def is_usual_abv(name: str, abv_permille: int | None) -> bool:
    """Returns whether this is a strength above 0 that the name gives only through its kind."""
    if not abv_permille or states_abv(name, abv_permille):
        return False
    return abv_permille == abv_by_name(name)


def may_stand_for(name: str, abv_permille: int) -> bool:
    """Returns whether the name may take over the allergens and ABV of a bottle of its kind."""
    return recognise(name).is_exact and _stated_abv_permille(name) in (None, abv_permille)


def is_example_of(name: str, general: str) -> bool:
    """Returns whether the name only adds a known brand or style: `Rum (Bacardi)` to `Rum`."""
    found = identify(general)
    if found is None or kind_of(name) is not found.kind:
        return False
    return may_stand_for(name, found.abv_permille)


def is_maker(name: str) -> bool:
    """Returns whether the name is a brand that makes several kinds, such as `Havana Club`."""
    return _words(name) in vocabulary().makers


def says_alcohol_free(name: str) -> bool:
    """Returns whether a name or a short phrase calls its product alcohol-free. A stated strength
    decides. `Gluten-free vodka` and `Virgin Islands rum` say nothing about alcohol."""
    stated = _stated_abv_permille(name)
    if stated is not None:
        return stated <= _ALCOHOL_FREE_PERMILLE_MAX
    known, words = vocabulary(), _words(name)
    spans = _spans(words)
    if unrelated := known.not_about_alcohol.intersection(spans):
        places = {spans[span] + at for span in unrelated for at in range(len(span))}
        words = tuple("" if at in places else word for at, word in enumerate(words))
        spans = _spans(words)
    return (
        _ZERO.search(name) is not None
        or not known.alcohol_free_phrases.isdisjoint(spans)
        or not known.alcohol_free_endings.isdisjoint(words[-1:])
    )


def family_names(kind: Kind) -> tuple[str, ...]:
    """Returns the names of the kind's family, such as whiskey for bourbon."""
    family = vocabulary().families.get(kind.name)
    return () if family is None else family.names


def is_plain_name(name: str, kind: Kind) -> bool:
    """Returns whether the name is just the kind's own, in any language, with no brand or style."""
    family, words = vocabulary().families.get(kind.name), without_links(_words(name))
    names = family.names if family is not None and family.default == kind.name else ()
    spellings = (*library().spellings(kind.name), *names)
    return any(words == without_links(name_words(one)) for one in spellings)


@functools.lru_cache(maxsize=_NAMES_CACHED_MAX)
def kind_named(text: str) -> Kind | None:
    """Returns the kind that the text names with no brand, style, size or strength: `gin`, `any gin`
    or `tonic`, but not `Tanqueray`, `diet tonic` or `gin 57%`."""
    text = text.casefold().removeprefix("any ")
    found = identify(text)
    if found is None or any(map(str.isdigit, text)):
        return None
    is_synonym = name_words(text) in map(name_words, found.kind.synonyms)
    return found.kind if is_synonym or is_plain_name(text, found.kind) else None


def spirits_named(text: str) -> tuple[str, ...]:
    """Returns the kinds of a family of spirits, such as `whiskey`, with the most usual first."""
    family = vocabulary().family_names.get(name_words(text.casefold().removeprefix("any ")))
    names = () if family is None else family.kinds
    return tuple(name for name in names if library().kinds[name].group == "spirits")


def find_kinds(text: str) -> list[Kind]:
    """Returns the text's match or candidates, then the kinds that it may be the start of."""
    found, typed = recognise(text), _words(text)
    kinds = list(found.candidates if found.kind is None else [found.kind])
    if typed:
        phrases = [one for listed in vocabulary().phrases.values() for one in listed]
        phrases = [one for one in phrases if set(typed[:-1]) <= set(one.words)]
        # `gin` is a word of its own, so it is not the start of `ginger`.
        begun = [one for one in phrases if typed[-1] in one.words] or [
            one for one in phrases if any(word.startswith(typed[-1]) for word in one.words)
        ]
        names = {one.kind.name for one in begun}
        kinds += [kind for kind in library().kinds.values() if kind.name in names]
    return list(dict.fromkeys(kinds))


def split_name(name: str) -> tuple[Words, frozenset[Words], int | None]:
    """Returns a name's words, the sizes that it states, and the ABV that it states."""
    sizes = (name_words(size.replace(" ", "")) for size in _SIZE.findall(name))
    return _words(name), frozenset(sizes), _stated_abv_permille(name)


def _words(name: str) -> Words:
    """Splits a name into words, dropping strengths and sizes (`0.7 l` must not look like 0%)."""
    bare = _SIZE.sub(" ", _PROOF.sub(" ", _PERCENT.sub(" ", name)))
    words = name_words(_GLUED_AGE.sub(" year", bare))
    return tuple(
        "aged" if word == "year" and at and _is_in(words[at - 1], _AGES) else word
        for at, word in enumerate(words)
    )


def _spans(words: Words) -> dict[Words, int]:
    """Returns each run of words, and where it first starts."""
    return {
        words[start : start + length]: start
        for start in reversed(range(len(words)))
        for length in range(1, min(len(words) - start, _PHRASE_WORDS_MAX) + 1)
    }


def _label(words: Words) -> _Label:
    known, spans = vocabulary(), _spans(words)
    families = [
        family
        for span in spans
        if (family := known.family_names.get(span) or known.makers.get(span))
    ]
    # A brand implies its family, and a number an age: `Bacardi 10` is `Bacardi aged rum`.
    present = set(words).union(["aged"] if any(_is_in(word, _AGES) for word in words) else [])
    brands = (one.kind.name for one in _phrases(present, spans) if one.is_brand)
    for family in (*families, *filter(None, map(known.families.get, brands))):
        present.update(name_words(family.names[0]))
    phrases = [one for one in _phrases(present, spans) if not one.required.isdisjoint(words)]
    if not phrases and any(span in known.makers for span in spans):
        phrases = [one for one in _phrases(present, spans) if "aged" in one.required]
    return _Label(words, spans, phrases, families)


def _phrases(present: set[str], spans: dict[Words, int]) -> list[Phrase]:
    """Returns the phrases whose words are all present. Chinese ones must keep their order."""
    return [
        one
        for word in sorted(present)
        for one in vocabulary().phrases.get(word, ())
        if one.required <= present and (one.words[0].isascii() or one.words in spans)
    ]


def _readings(label: _Label) -> list[_Reading]:
    """Reads the label as each kind that it mentions, best first."""
    phrases = label.phrases
    if not phrases:
        for name, family in vocabulary().family_names.items():
            rest = set(label.words).difference(name, vocabulary().neutral)
            if family.default and name in label.spans and not rest:
                phrases = [Phrase(library().kinds[family.default], name, frozenset(name), False)]
    kinds = {one.kind.name: one.kind for one in phrases}
    readings = (_reading(kind, label._replace(phrases=phrases)) for kind in kinds.values())
    return sorted(readings, key=_rank)


def _rank(reading: _Reading) -> tuple[bool, int]:
    return reading.overrules_brand, -max(len(one.required) for one in reading.phrases)


def _reading(kind: Kind, label: _Label) -> _Reading:
    known = vocabulary()
    family = known.families.get(kind.name)
    own = [one for one in label.phrases if one.kind is kind]
    explained = {*known.own_words[kind.name], *(word for one in own for word in one.words)}
    is_food = kind.group in _UNBRANDED and known.forms.isdisjoint(label.words)
    for span in label.spans:
        is_maker = family is not None and known.makers.get(span) is family
        is_soft = not kind.abv_permille and span in (
            known.grocers if is_food else known.soft_brands
        )
        if is_maker or is_soft or span in known.qualifiers[kind.name]:
            explained.update(span)
    rivals = [one for one in label.phrases if not one.required - known.neutral <= explained]
    # A distiller makes several kinds of its family: `Bacardi dark rum`, `Gordon's sloe gin`.
    overruled = [
        one
        for one in rivals
        if one.is_brand
        and one.kind.group != "liqueurs"
        and family is not None
        and known.families.get(one.kind.name) is family
        and not all(it.is_brand for it in own)
    ]
    explained.update(word for one in overruled for word in one.words)
    others = frozenset(label.words) - explained - known.neutral
    is_contradicted = len(rivals) > len(overruled) or any(
        _is_telling(word) or (kind.group in _UNBRANDED and not word.isdigit()) for word in others
    )
    return _Reading(kind, own + overruled, others, bool(overruled), is_contradicted)


def _is_telling(word: str) -> bool:
    """Returns whether the word names a product, or resembles a flavour: `Rasberry`, `Honeybee`."""
    known = vocabulary()
    if word in known.telling or word.endswith(known.flavour_endings):
        return True
    return any(
        is_misspelling(word, one) or (len(one) >= _COMPOUND_PART_MIN and word.startswith(one))
        for one in known.flavours
    )


def _match(
    reading: _Reading, label: _Label, stated: int | None, declared: int | None
) -> KindMatch | None:
    kind = reading.kind
    named = {word for one in reading.phrases for word in one.required}
    start = next((at for at, word in enumerate(label.words) if word in named), 0)
    ends = list(_mixed_drink_ends(reading, label))
    # `Bacardi Mojito` is a mojito, but `Aviation gin` may be a gin.
    if any(end > start for end in ends):
        return None
    # On a juice or a cream, a percentage need not be alcohol.
    known = stated if declared is None and kind.abv_permille else declared
    if known is not None and known not in _strengths_of(kind):
        return None
    if declared is not None:
        return KindMatch(kind, True, declared)
    is_open = bool(ends or stated) or _suggests_another_strength(reading, label)
    is_plain = _is_plain(reading, label, start, has_strength=known is not None)
    is_certain = is_plain and (known is not None or not is_open)
    return KindMatch(kind, is_certain, kind.abv_permille if known is None else known)


def _suggests_another_strength(reading: _Reading, label: _Label) -> bool:
    """Returns whether the name has a proof, a word such as `strength`, or a syrup maker."""
    known, words = vocabulary(), set(label.words)
    if any(_is_in(word, _PROOFS) for word in reading.others):
        return True
    return bool(reading.kind.abv_permille) and (
        any(words.issuperset(mark) for mark in known.strength_marks)
        or not known.syrup_makers.isdisjoint(label.spans)
    )


def _mixed_drink_ends(reading: _Reading, label: _Label) -> Iterator[int]:
    """Yields the end of each mixed drink in the name, unless it is part of the kind's own name."""
    known = vocabulary()
    for span, start in label.spans.items():
        if span not in known.mixed_drinks:
            continue
        is_part = span != label.words and reading.others.isdisjoint(span)
        if not is_part and all(one.words != span for one in reading.phrases):
            yield start + len(span)


def _is_plain(reading: _Reading, label: _Label, start: int, *, has_strength: bool) -> bool:
    """Returns whether no unknown word may make this a different product of the kind."""
    known, kind = vocabulary(), reading.kind
    unknown = {word for word in reading.others if not word[0].isdigit()}
    if not kind.abv_permille:
        is_soft = not known.soft_brands.isdisjoint(label.spans)
        return not unknown and (
            is_soft or set(label.words).isdisjoint(name_words(_MAYBE_ALCOHOLIC))
        )
    family = known.families.get(kind.name)
    if family is not None and family.has_editions:
        start = min([start, *(at for span, at in label.spans.items() if span in known.makers)])
    elif any(not one.is_brand and one.required <= set(label.words) for one in reading.phrases):
        # Without a brand, a word after the kind may be the product itself: `Scotch bonnet`.
        if start or has_strength or any(one.is_brand for one in reading.phrases):
            return True
    elif kind.group == "spirits":
        unknown.update(word for word in reading.others if len(word) == 4)  # `Don Julio 1942`
    # An unknown word before the kind is a brand (`Acme gin`). After it, it may be another product
    # of that brand (`Smirnoff Spin`).
    return unknown.isdisjoint(label.words[start:])


def _candidates(label: _Label, readings: Iterable[_Reading]) -> tuple[Kind, ...]:
    """Returns the kinds that the label mentions, or else those of its family."""
    known, kinds = vocabulary(), library().kinds
    found = [one.kind for one in readings]
    for family in label.families:
        if not any(name_words(family.names[0])[0] in known.own_words[one.name] for one in found):
            found += [kinds[name] for name in family.kinds]
    # The noun comes last in English and German, and first in French and Spanish.
    forms = known.forms.intersection(label.words[:1] + label.words[-1:])
    if any(kind.abv_permille for kind in found) or "liqueur" in label.words:
        # In `Lime vodka`, the lime is only a flavour.
        found = [kind for kind in found if kind.group not in _UNBRANDED]
    return tuple(dict.fromkeys(kind for kind in found if forms <= known.own_words[kind.name]))


def _respelled(words: Words) -> Words:
    """Replaces each unknown word that is one letter away from a word in the name of a kind."""
    known = vocabulary()
    return tuple(
        word
        if word in known.telling or word in known.neutral
        else next((one for one in known.phrases if is_misspelling(word, one)), word)
        for word in words
    )


def _is_in(word: str, numbers: range) -> bool:
    return word.isdecimal() and len(word) <= 3 and int(word) in numbers


def _strengths_of(kind: Kind) -> range:
    """Returns the plausible ABV range in permille, which is only 0 for an alcohol-free kind."""
    typical, family = kind.abv_permille, vocabulary().families.get(kind.name)
    usual = _ABV_PERMILLE_BY_GROUP.get(kind.group, range(typical // 2, typical * 2 + 1))
    if family is not None and kind.group == "spirits":
        return range(max(usual.start, family.abv_permille_min), usual.stop)
    return usual


def _stated_abv_permille(name: str) -> int | None:
    """Returns the first percentage in the name, rounded up, or else its US proof. `100%` is purity
    and is skipped."""
    for whole, decimals in _PERCENT.findall(name):
        if int(whole) < 100:
            return int(whole + (decimals or "0")[0]) + bool(decimals[1:].strip("0"))
    return None if (proof := _PROOF.search(name)) is None else int(proof[1]) * 5
