"""Matches an ingredient to a kind by its name and strength: `Tanqueray` is gin.

A wrong match puts a wrong drink on the menu, or calls an alcoholic one alcohol-free. So a name does
not match a kind if it also names another product (`Rhubarb gin` is not Gin), or if the strength
contradicts it: the kind is then only a candidate to ask about. A name that leaves the strength open
(`Harbour seltzer`) is an uncertain match. Only whole words count, in any order.

The first of these readings that fits decides:

1. The kind that the name or its brand states. A stated kind overrules a distiller's usual one.
2. The liqueur or syrup of a maker that names only the flavour: `Bols Peach`.
3. A ready-to-drink cocktail: `Bacardi Mojito`.
4. The heading for flavoured versions of the kind: `Rhubarb gin` is Flavoured gin.

Readings 2 and 4 do not apply to a name that ends in a plural: `Luxardo cherries` are fruit.
"""

import re
from collections.abc import Iterable, Iterator
from typing import Final, NamedTuple

from bitebyte.classics.bottle_labels import (
    Label,
    is_flavour,
    is_number_in,
    label_words,
    read_label,
    respell,
    spans_of,
    stated_abv_permille,
    with_makers_product,
    without_casks,
)
from bitebyte.classics.kind_readings import (
    DISTILLED,
    PREMIX,
    Reading,
    best_reading,
    candidate_kinds,
    ends_in_soft_kind,
    flavoured_heading,
    premix_heading,
    rank_readings,
)
from bitebyte.classics.library import Kind, library
from bitebyte.classics.vocabulary import cached, name_words, vocabulary, without_links

_ABV_PERMILLE_BY_GROUP: Final = {"spirits": range(300, 801), "liqueurs": range(105, 801)}
"""Premixed drinks are sold at up to 10 %, and bottled cocktails seldom reach 30 %."""
_PREMIX_ABVS: Final = range(10, 501)
_PROOFS: Final = range(50, 200)
"""Bare numbers that may be a proof, as in `Bacardi 151`."""
_STRENGTHS: Final = range(31, _PROOFS.stop)
"""Bare numbers that may be an ABV or a proof."""
_ALCOHOL_FREE_PERMILLE_MAX: Final = 5
_ZERO: Final = re.compile(r"(?<![0-9.,])0(?:[.,]0+)?(?![.,]?[0-9])")
"""A zero without a percent sign, as in `Gordon's 0.0`, but not in `Vodka 2.0` or `0.7`."""
_PLURAL_LAST: Final = re.compile(r"[^\W\d]+(?<![aiosu])s(?=[^a-z]*(?:g|oz)?\W*$)", re.IGNORECASE)
"""Finds `cherries`, also before a weight, but not `cassis` or `citrus`."""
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
    lacks_only_strength: bool = False
    """Whether an uncertain match is in no doubt about the kind, as for `Wild Turkey 101`."""

    @property
    def kind(self) -> Kind | None:
        """The kind, if it is certain."""
        return self.match.kind if self.match is not None and self.match.is_certain else None

    @property
    def named_kind(self) -> Kind | None:
        """The kind, if at most its strength is in doubt."""
        return self.match.kind if self.match and self.lacks_only_strength else self.kind


def recognise(name: str, abv_permille: int | None = None) -> Recognition:
    """Matches a name, and the strength if one is declared, to a kind or to candidates.

    A match is never uncertain when a strength is declared, so declaring one settles any doubt.
    """
    return _recognise(name, abv_permille)


@cached
def _recognise(name: str, abv_permille: int | None) -> Recognition:
    """Has no default argument, with which the cache would hold each name twice."""
    label, stated = read_label(without_casks(label_words(name))), stated_abv_permille(name)
    readings = rank_readings(label)
    strength = stated if abv_permille is None else abv_permille
    best = best_reading(readings)
    if best is None and not strength and ends_in_plural_flavour(name):
        return Recognition(None, candidate_kinds(label, readings))
    if best is None and (completed := with_makers_product(label)):
        best = best_reading(rank_readings(completed))
        label = label if best is None else completed
    if best is not None and (found := _recognition(best, label, stated, abv_permille)):
        return found
    is_alcohol_free = says_alcohol_free(name)
    heading = (
        None
        if is_alcohol_free
        else premix_heading(label) or (None if best else flavoured_heading(label))
    )
    if heading is not None and (strength is None or strength in _strengths_of(heading)):
        return Recognition(KindMatch(heading, True, strength or heading.abv_permille), ())
    candidates = candidate_kinds(label, readings)
    if not candidates and (respelled := respell(label.words)) != label.words:
        label = read_label(respelled)
        candidates = candidate_kinds(label, rank_readings(label))
    if is_alcohol_free:
        candidates = tuple(dict.fromkeys((*_alcohol_free_kinds(candidates), *candidates)))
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
    is_known = found.is_exact or stated_abv_permille(name) is not None
    return found.match.abv_permille if found.match and found.kind and is_known else None


def states_abv(name: str, abv_permille: int | None) -> bool:
    """Returns whether the name itself gives this strength, as a percentage or a proof."""
    return abv_permille is not None and stated_abv_permille(name) == abv_permille


def suggests_another_strength(name: str) -> bool:
    """Returns whether the usual strength of the name's kind is unlikely to be its own, as for
    `Wild Turkey 101`. Only the bottle's label can then give one."""
    label = read_label(without_casks(label_words(name)))
    likeliest = (one for one in rank_readings(label)[:1] if one.kind.abv_permille)
    is_stated = stated_abv_permille(name) is not None
    return not is_stated and any(_suggests_another_strength(one, label) for one in likeliest)


def is_usual_abv(name: str, abv_permille: int | None) -> bool:
    """Returns whether this is a strength above 0 that the name gives only through its kind."""
    if not abv_permille or states_abv(name, abv_permille):
        return False
    return abv_permille == abv_by_name(name)


def may_stand_for(name: str, abv_permille: int) -> bool:
    """Returns whether the name may take over the allergens and ABV of a bottle of its kind."""
    found = recognise(name)
    is_alike = found.is_exact and found.kind is not None and not found.kind.is_heading
    return is_alike and stated_abv_permille(name) in (None, abv_permille)


def is_example_of(name: str, general: str) -> bool:
    """Returns whether the name only adds a known brand or style: `Rum (Bacardi)` to `Rum`."""
    found = identify(general)
    if found is None or (kind := kind_of(name)) is None:
        return False
    is_style = found.kind.is_general and kind.name in found.kind.served_by
    return (kind is found.kind or is_style) and may_stand_for(name, found.abv_permille)


def says_alcohol_free(name: str) -> bool:
    """Returns whether a name or a short phrase calls its product alcohol-free. A stated strength
    decides. `Gluten-free vodka` and `Virgin Islands rum` say nothing about alcohol."""
    stated = stated_abv_permille(name)
    if stated is not None:
        return stated <= _ALCOHOL_FREE_PERMILLE_MAX
    known, words = vocabulary(), label_words(name)
    spans = spans_of(words)
    if unrelated := known.not_about_alcohol.intersection(spans):
        places = {spans[span] + at for span in unrelated for at in range(len(span))}
        words = tuple("" if at in places else word for at, word in enumerate(words))
        spans = spans_of(words)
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
    words = without_links(label_words(name))
    return any(words == without_links(name_words(one)) for one in library().spellings(kind.name))


@cached
def kind_named(text: str) -> Kind | None:
    """Returns the kind that the text names with no brand, style, size or strength: `gin`, `any gin`
    or `tonic`, but not `Tanqueray`, `diet tonic` or `gin 57%`."""
    text = text.casefold().removeprefix("any ")
    found = identify(text)
    if found is None or any(map(str.isdigit, text)):
        return None
    is_synonym = name_words(text) in map(name_words, found.kind.synonyms)
    return found.kind if is_synonym or is_plain_name(text, found.kind) else None


def find_kinds(text: str) -> list[Kind]:
    """Returns the text's match or candidates, then the kinds that it may be the start of."""
    found, typed = recognise(text), label_words(text)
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


def plainer_kinds(name: str) -> list[str]:
    """Returns the kinds of which the name's own is a version: Cola for `Coke Zero`."""
    if (kind := kind_of(name)) is None:
        return []
    mentioned = (one.kind for one in read_label(label_words(name)).phrases)
    alike = (one.name for one in mentioned if one.group == kind.group and not one.is_heading)
    return [
        other for other in dict.fromkeys((*alike, kind.split_from)) if other not in {"", kind.name}
    ]


def ends_in_plural_flavour(name: str) -> bool:
    plural = _PLURAL_LAST.search(name)
    return plural is not None and any(map(is_flavour, name_words(plural[0])))


def _recognition(
    reading: Reading, label: Label, stated: int | None, declared: int | None
) -> Recognition | None:
    kind = reading.kind
    named = {word for one in reading.phrases for word in one.required}
    start = next((at for at, word in enumerate(label.words) if word in named), 0)
    ends = list(_mixed_drink_ends(reading, label))
    # `Bacardi Mojito` is a mojito, but `Bamboo gin` may be a gin.
    if any(end > start for end in ends) and kind.name != PREMIX:
        return None
    # On a juice or a cream, a percentage need not be alcohol.
    known = stated if declared is None and kind.abv_permille else declared
    if known is not None and known not in _strengths_of(kind):
        return None
    match = KindMatch(kind, True, kind.abv_permille if known is None else known)
    if declared is None:
        is_plain = _is_plain(reading, label, start, has_strength=known is not None)
        is_other = known is None and bool(ends or stated or _may_be_syrup(reading, label))
        if not is_plain or is_other:
            return Recognition(match._replace(is_certain=False), (kind,))
        if known is None and _suggests_another_strength(reading, label):
            is_named = kind.abv_permille > 0
            return Recognition(match._replace(is_certain=False), (kind,), False, is_named)
    is_exact = all(
        word[0].isdigit() and not is_number_in(word, _STRENGTHS) for word in reading.others
    )
    # The products under a heading differ in strength and allergens.
    is_product = kind.is_heading and any(one.is_brand for one in reading.phrases)
    return Recognition(match, (), is_exact and not is_product)


def _suggests_another_strength(reading: Reading, label: Label) -> bool:
    """Returns whether the name has a proof, or a word such as `strength` that its kind lacks."""
    known, words = vocabulary(), set(label.words)
    if any(is_number_in(word, _PROOFS) for word in reading.others):
        return True
    return bool(reading.kind.abv_permille) and any(
        words.issuperset(mark) and not known.own_words[reading.kind.name].issuperset(mark)
        for mark in known.strength_marks
    )


def _may_be_syrup(reading: Reading, label: Label) -> bool:
    """Returns whether a syrup maker may only have named it after the kind: `Torani Amaretto`."""
    if not reading.kind.abv_permille or vocabulary().syrup_makers.isdisjoint(label.spans):
        return False
    is_called_liqueur = "liqueur" in label.words or "creme" in label.words
    return not is_called_liqueur and not any(one.is_brand for one in reading.phrases)


def _mixed_drink_ends(reading: Reading, label: Label) -> Iterator[int]:
    """Yields the end of each mixed drink in the name, unless it is part of the kind's own name."""
    known = vocabulary()
    for span, start in label.spans.items():
        if span not in known.mixed_drinks:
            continue
        is_part = span != label.words and reading.others.isdisjoint(span)
        if not is_part and all(one.words != span for one in reading.phrases):
            yield start + len(span)


def _is_plain(reading: Reading, label: Label, start: int, *, has_strength: bool) -> bool:
    """Returns whether no unknown word may make this a different product of the kind."""
    known, kind = vocabulary(), reading.kind
    unknown = {word for word in reading.others if not word[0].isdigit()}
    if not kind.abv_permille:
        is_soft = not known.soft_brands.isdisjoint(label.spans) or says_alcohol_free(kind.name)
        return (not unknown or ends_in_soft_kind(reading.phrases, label)) and (
            is_soft or set(label.words).isdisjoint(name_words(_MAYBE_ALCOHOLIC))
        )
    family, words = known.families.get(kind.name), set(label.words)
    stated = [one for one in reading.phrases if not one.is_brand and one.required <= words]
    has_brand = any(one.is_brand for one in reading.phrases)
    has_style = any(len(one.required) > 1 and one.words[0].isascii() for one in stated)
    if kind.is_heading or (kind.group == "spirits" and has_style):
        return True
    if kind.is_general and not has_brand and not known.makers.keys().isdisjoint(label.spans):
        return False  # The host can say which of its styles a `Havana Club rum` is.
    if family is not None and family.has_editions and (kind.is_common or kind.is_general):
        start = min([start, *(at for span, at in label.spans.items() if span in known.makers)])
        unknown.update(word for word in reading.others if len(word) == 4)  # `Patrón 1492`
    elif has_brand and (stated or kind.group == "spirits"):
        return True  # Other distillers name their plain bottles freely: `Ardbeg Uigeadail`.
    elif stated and (start or has_strength):
        # Without a brand, a word after the kind may be the product itself: `Scotch bonnet`.
        return True
    # An unknown word before the kind is a brand (`Acme gin`). After it, it may be another product
    # of that brand (`Smirnoff Spin`).
    return unknown.isdisjoint(label.words[start:])


def _alcohol_free_kinds(kinds: Iterable[Kind]) -> Iterator[Kind]:
    for kind in kinds:
        if (family := vocabulary().families.get(kind.name)) and family.alcohol_free_as:
            yield library().kinds[family.alcohol_free_as]


def _strengths_of(kind: Kind) -> range:
    """Returns the plausible ABV range in permille, which is only 0 for an alcohol-free kind."""
    typical, family = kind.abv_permille, vocabulary().families.get(kind.name)
    usual = _ABV_PERMILLE_BY_GROUP.get(kind.group, range(typical // 2, typical * 2 + 1))
    if kind.is_heading:
        return _ABV_PERMILLE_BY_GROUP["liqueurs"] if kind.group in DISTILLED else _PREMIX_ABVS
    if kind.group != "spirits":
        return usual
    # Soju and neutral spirit lie outside the range of other spirits.
    weakest = max(min(usual.start, typical * 3 // 4), family.abv_permille_min if family else 0)
    return range(weakest, max(usual.stop, typical + 20))
