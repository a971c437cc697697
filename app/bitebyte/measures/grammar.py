"""The grammar of a recipe amount: optional leading words, a number, a measure and a remainder.

    around rim put 1 pinch          2 x 25 ml           1 1/2 oz + 1 dash
    juice of 1/2                    1 (12 oz) can       70 ml / 2 fl oz
    1-2 oz                          2 oz (60 ml)        1 oz - 2 oz

Text with two conflicting amounts, or a number whose unit cannot be inferred, is rejected.
"""

import difflib
import itertools
from collections.abc import Mapping, Sequence
from fractions import Fraction
from typing import Final

from bitebyte.domain.kernel.units import UNITS, Quantity
from bitebyte.measures.chinese import is_numeral
from bitebyte.measures.known_measures import MEASURES, Measure, Unsized, juice_ml
from bitebyte.measures.numbers import (
    ARTICLES,
    NUMBER_WORDS,
    RANGES,
    Number,
    NumberError,
    read_number,
    spell,
    starts_number,
)
from bitebyte.measures.phrase import Phrase
from bitebyte.measures.regional_sizes import at_bar_size
from bitebyte.measures.term import MeasureRefused, Term, add, agree, upper_end
from bitebyte.measures.tokens import Token, same_thing, words
from bitebyte.measures.words import (
    AFTER_A_NAME,
    APPROXIMATE,
    DESCRIPTIONS,
    DUSTED,
    EXAMPLES,
    GROUND,
    JUICE,
    LEAST,
    LENGTHS,
    NO_AMOUNT,
    NOT_COUNTED,
    NOT_COUNTED_ENDINGS,
    PLACEHOLDERS,
    PREPOSITIONS,
    SAME,
    SILENT,
    SPICES,
    SUMS,
    TOPPINGS,
)

_SIDE_BY_SIDE: Final = f"two numbers stand side by side. Write {EXAMPLES}."
_MISSING: Final = f"the amount is missing. Write {EXAMPLES}."
_BEFORE_A_SIZE: Final = words("( , . : = - of à je a")
_LOOK_AHEAD_WORDS: Final = 3
"""The most words allowed between a number and its measure: `2 large fresh mint leaves`."""


_CONTAINERS: Final = words("can bottle glass package")
"""Measures for which a size that follows is per container: `2 cans (12 oz)`."""

_JUICES: Final = ("juice", "saft", "jus", "jugo", "zumo", "汁")

_TOP_UP_ML_MIN: Final = 30
"""No drink is topped up with so many ounces or centilitres, or so many times."""

_AFTERTHOUGHTS: Final = _CONTAINERS | {"taste"}
"""Unsized measures that are ignored after an amount: `12 oz can`, `1 dash to taste`."""


class Grammar:
    """A single-use parser for one amount. Call `read`, then inspect `notes` and `is_optional`."""

    def __init__(
        self, tokens: list[Token], ingredient: list[str], sizes: Mapping[str, Quantity]
    ) -> None:
        self._tokens = tokens
        self._phrase = Phrase(tokens)
        self._ingredient = ingredient
        self._sizes = sizes
        self._unread: list[str] = []
        self._is_juice = False
        self._has_no_unit = False
        self._last_value = Fraction(1)
        self.notes: list[str] = []
        self.is_optional = False

    def read(self) -> Term:
        """Parses the amount. Raises MeasureRefused."""
        try:
            return self._read()
        except NumberError as error:
            raise MeasureRefused(str(error)) from None

    def _read(self) -> Term:
        for token in self._tokens:
            if token.text in NO_AMOUNT or is_numeral(token.text):
                raise MeasureRefused(f"`{token.text}` is not part of an amount. Write {EXAMPLES}.")
            if token.text in LENGTHS:
                raise MeasureRefused(f"a length is not an amount. Write {EXAMPLES}.")
        start = self._phrase.first_number()
        if start == 1 and self._phrase.text(0) == "-":
            raise MeasureRefused("an amount must not be negative")
        if start is None:
            return self._bare()
        led_by = self._lead(start)
        if self._unread and self._phrase.text(start) in ARTICLES:  # `n/a`, `k. A.`
            raise MeasureRefused(_MISSING)
        term, end = self._quantity(start, led_by)
        term, end = self._more(term, end)
        self._rest(term, end)
        if self._unread:
            self.notes.append("not read: " + " ".join(self._unread))
        return term

    # Before the number -----------------------------------------------------------------------

    def _lead(self, end: int) -> Measure | None:
        """Consumes the words before the number. Returns any measure there: `twist of 1 lemon`."""
        led_by: Measure | None = None
        position = 0
        while position < end:
            found, after = self._phrase.look_up(position, end)
            if isinstance(found, Unsized):
                self._be_optional(found)
                position = after
            elif found is not None:
                led_by = found
                position = after
            else:
                self._take_word(position)
                position += 1
        return led_by

    def _take_word(self, position: int) -> None:
        token = self._tokens[position]
        if token.kind == "sign":
            if token.text == "~":
                self._say_once("taken as exact, though it says about")
            return
        if token.text in JUICE:
            self._is_juice = True
        if token.text in APPROXIMATE:
            self._say_once(f"taken as exact, though it says {token.text}")
        elif token.text == "optional":
            self.is_optional = True
        elif token.text in LEAST:
            self._say_once("the least amount is taken")
        elif not self._says_nothing(token.text):
            self._unread.append(token.text)

    def _say_once(self, note: str) -> None:
        if note and note not in self.notes:
            self.notes.append(note)

    def _be_optional(self, found: Unsized) -> None:
        if found.is_garnish:
            self.is_optional = True
            self._say_once("a garnish, so optional")

    def _says_nothing(self, word: str) -> bool:
        return word in SILENT | JUICE | ARTICLES | DESCRIPTIONS or self._is_ingredient(word)

    def _is_ingredient(self, word: str) -> bool:
        return any(same_thing(word, part) for part in self._ingredient)

    # The quantity ----------------------------------------------------------------------------

    def _quantity(self, start: int, led_by: Measure | None = None) -> tuple[Term, int]:
        """Parses a number and its measure. Returns the term and the next position."""
        number = read_number(self._tokens, start)
        assert number is not None, "the caller has seen a number here"
        self._say_once(number.note)
        number = self._times(number)
        self._last_value = number.value
        position = number.end
        if self._phrase.text(position) == '"':
            raise MeasureRefused(f"a length is not an amount. Write {EXAMPLES}.")
        if self._phrase.text(position) in {"-", "."} and self._phrase.kind(position + 1) == "word":
            position += 1
        packed = self._package(number, position)
        if packed is not None:
            return packed
        found, after = self._measure_at(position)
        if found is None and number.is_word and self._phrase.text(position) == "of":
            article = position + 1 + (self._phrase.text(position + 1) in ARTICLES)
            found, after = self._phrase.look_up(article)  # a third of an ounce
        if isinstance(found, Unsized):
            return self._sized_here(number.value, found, after)
        if found is not None:
            return self._measured(number.value, found), after
        return self._without_measure(number, position, led_by)

    def _times(self, number: Number) -> Number:
        if self._phrase.text(number.end) in {"x", "*"}:
            second = read_number(self._tokens, number.end + 1)
            if second is not None:
                return Number(number.value * second.value, second.end)
        return number

    def _package(self, number: Number, position: int) -> tuple[Term, int] | None:
        """Parses a count of sized packages: `1 (12 oz) can`, `2 12 oz cans`, `1 12-oz. can`."""
        inside = position + (self._phrase.text(position) == "(")
        if self._phrase.kind(inside) != "number":
            return None
        size, after = self._quantity(inside)
        while self._phrase.text(after) in {")", ".", "-"}:
            after += 1
        container, end = self._measure_at(after)
        if not isinstance(container, Unsized) and inside == position:
            raise MeasureRefused(_SIDE_BY_SIDE)
        self._say_once(f"{spell(number.value)} of {size}" if number.value != 1 else "")
        return Term(number.value * size.count, size.unit), (
            end if isinstance(container, Unsized) else after
        )

    def _measure_at(self, position: int) -> tuple[Measure | Unsized | None, int]:
        """Returns the measure at `position` or a few words later, and the position after it."""
        for skipped in range(_LOOK_AHEAD_WORDS + 1):
            here = position + skipped
            if skipped and self._phrase.text(here) == ".":
                continue
            if self._phrase.kind(here) != "word":
                break
            found, after = self._phrase.look_up(here)
            if found is not None and (skipped == 0 or not _is_phrase(found)):
                for passed in range(position, here):
                    if self._phrase.text(passed) in NUMBER_WORDS:  # two hundred fifty ml
                        raise MeasureRefused(_SIDE_BY_SIDE)
                    self._take_word(passed)
                return found, after
            if self._phrase.text(here) in PREPOSITIONS:
                break
        return None, position

    def _measured(self, count: Fraction, measure: Measure) -> Term:
        measure = at_bar_size(measure, self._sizes)
        self._say_once(measure.note)
        return Term(count * measure.factor, measure.unit)

    def _sized_here(self, count: Fraction, unsized: Unsized, after: int) -> tuple[Term, int]:
        """Sizes a measure from the text (`1 bottle, 750 ml`), or else from the bar's `sizes`."""
        inside = after
        while self._phrase.text(inside) in _BEFORE_A_SIZE:
            inside += 1
        if self._phrase.kind(inside) == "number":
            size, end = self._quantity(inside)
            if size.unit != "piece":
                end += self._phrase.text(end) == ")"
                if unsized.name not in _CONTAINERS:  # `2 shots (90 ml)` gives the total.
                    return size, end
                self._say_once(f"{spell(count)} of {size}" if count != 1 else "")
                return Term(count * size.count, size.unit), end
        if count >= _TOP_UP_ML_MIN and unsized.name in {"top", "fill"}:
            self._say_once("no unit, so the top-up is read as ml")
            return Term(count, "ml"), after
        if count:
            usual = self._usual(unsized) if count == 1 else None  # `4 top up` may mean oz or cl.
            return usual or self._by_size(count, unsized), after
        if not _is_phrase(unsized):  # Asking for its size would change nothing.
            raise MeasureRefused(_MISSING)
        # A program that requires a number writes `0 top` for `top`.
        return self._top_up(unsized) or self._by_size(Fraction(1), unsized), after

    def _by_size(self, count: Fraction, unsized: Unsized) -> Term:
        size = self._sizes.get(unsized.name)
        if size is None:
            suggestion = (
                f"`{unsized.suggested_amount} {unsized.suggested_unit}`"
                if unsized.suggested_unit
                else "`45 ml`"
            )
            raise MeasureRefused(
                f"{unsized.reason}. Write an amount such as {suggestion}, or say at the upload how"
                f" much `{unsized.name}` is.",
                unsized=unsized.name,
            )
        self._say_once(f"{unsized.name}: {size.amount} {size.unit}, as this upload says")
        self._be_optional(unsized)
        return Term(count * Fraction(size.amount), size.unit)

    def _without_measure(
        self, number: Number, position: int, led_by: Measure | None
    ) -> tuple[Term, int]:
        """Parses a number with no measure as pieces, unless the ingredient is uncountable."""
        end = position
        named: list[str] = []
        ends = PREPOSITIONS | RANGES
        while self._phrase.kind(end) == "word" and self._phrase.text(end) not in ends:
            named.append(self._phrase.text(end))
            end += 1
        if not named and self._phrase.text(end) == "of":
            while self._phrase.kind(end) == "word":
                named.append(self._phrase.text(end))
                end += 1
        if self._is_juice or self._is_fruit_of_juice(named):
            return self._juice(number.value, named), end
        if led_by is not None:
            return self._measured(number.value, led_by), position
        if number.value == 1 and not named and self._is_poured() and is_dusted(self._ingredient):
            self._say_once("no unit, so a pinch is taken")
            return Term(number.value, "pinch"), end
        unread = [word for word in named if not self._says_nothing(word)]
        if unread and (
            self._is_poured()
            or named[0] in unread[:1]  # An unknown abbreviation: 2 xy Angostura
            or not any(map(self._is_ingredient, named))
        ):
            raise MeasureRefused(_unknown(unread))
        if self._is_poured() and not any(map(self._is_ingredient, named)):
            raise MeasureRefused(f"{spell(number.value)} has no unit. Write the unit: {EXAMPLES}.")
        self._unread.extend(unread)
        self._has_no_unit = True
        self._say_once("no unit, so pieces are counted")
        return Term(number.value, "piece"), end

    def _is_poured(self) -> bool:
        """Returns whether the ingredient is uncountable, like gin but unlike a coffee bean."""
        named = set(self._ingredient)
        is_chinese = any(word.endswith(NOT_COUNTED_ENDINGS) for word in named)
        return (is_chinese or bool(named & NOT_COUNTED)) and not any(
            isinstance(MEASURES.get(word), Measure) for word in named
        )

    def _is_fruit_of_juice(self, named: list[str]) -> bool:
        return bool(JUICE & set(self._ingredient)) and _fruit(named) is not None

    def _juice(self, count: Fraction, named: list[str]) -> Term:
        """Converts `juice of 1/2` to millilitres if the ingredient is a juice, else to pieces."""
        is_of_juice = any(word.endswith(_JUICES) for word in self._ingredient)
        if not is_of_juice:
            self._say_once(f"the juice of {spell(count)} is taken as {spell(count)} piece")
            return Term(count, "piece")
        fruit = _fruit(named) or _fruit(self._ingredient)
        each_ml = juice_ml(fruit) if fruit else None
        if each_ml is None:
            raise MeasureRefused("how much juice one gives is not known. Write ml or oz.")
        self._say_once(f"one {fruit} gives {each_ml} ml of juice")
        return Term(count * each_ml, "ml")

    # After the quantity ----------------------------------------------------------------------

    def _more(self, term: Term, position: int) -> tuple[Term, int]:
        """Parses sums, ranges with a unit at each end, and restatements in another unit."""
        while position < len(self._tokens):
            while self._phrase.text(position) in {")", "]", "."}:
                position += 1
            if self._phrase.text(position) == "," and self._phrase.text(position + 1) in SUMS:
                position += 1
            sign = self._phrase.text(position)
            following = position + 1
            while self._phrase.text(following) in {"(", "~", "=", "about", "ca", "."}:
                following += 1
            if following >= len(self._tokens) or not starts_number(self._tokens[following]):
                break
            if self._phrase.text(following) in ARTICLES and sign not in SUMS:
                break
            again = self._same_measure(term, following) if sign in RANGES | SUMS else None
            if again is not None and sign in SUMS and again[0].count < term.count:
                (second, position), note = again, ""  # una onza y media, une once et demie
                term = Term(term.count + second.count, term.unit)
            elif again is not None and sign in RANGES:
                second, position = again
                term, note = upper_end(term, second)
            elif sign in SUMS:
                second, position = self._quantity(following)
                term, note = add(term, second)
            elif sign in {"-", "to", "bis", "à"}:
                second, position = self._quantity(following)
                term, note = upper_end(term, second)
            elif sign in SAME and (end := self._after_parts(following)):
                position, note = end, ""
            elif sign in SAME:
                second, position = self._quantity(following)
                term, note = agree(term, second)
            else:
                break
            self._say_once(note)
        return term, position

    def _after_parts(self, position: int) -> int:
        """Returns the position after a proportion such as `5 parts`, or 0 if there is none. Beside
        a measured amount, a proportion adds nothing."""
        number = read_number(self._tokens, position)
        found, end = (None, 0) if number is None else self._phrase.look_up(number.end)
        return end if isinstance(found, Unsized) and found.name == "part" else 0

    def _same_measure(self, term: Term, position: int) -> tuple[Term, int] | None:
        """Parses a final bare number in the previous measure, as in `1 dash or 2`."""
        number = read_number(self._tokens, position)
        if number is None or number.end < len(self._tokens) or not self._last_value:
            return None
        return Term(term.count * number.value / self._last_value, term.unit), number.end

    def _rest(self, term: Term, position: int) -> None:
        """Checks that the remaining words do not change the amount, and notes unknown ones."""
        while position < len(self._tokens):
            token = self._tokens[position]
            if token.kind == "number" and not self._is_of_a_name(position):
                raise MeasureRefused(f"there is more than one number. Write {EXAMPLES}.")
            found, after = self._phrase.look_up(position)
            if isinstance(found, Unsized) and (found.is_garnish or found.name in _AFTERTHOUGHTS):
                self._be_optional(found)
                position = after
                continue
            if found is not None and not self._is_ingredient(token.text):
                self._refuse_other_unit(term, found, token.text, is_last=after == len(self._tokens))
            self._take_word(position)
            position += 1

    def _refuse_other_unit(
        self, term: Term, found: Measure | Unsized, word: str, *, is_last: bool
    ) -> None:
        """Rejects a unit that is separated from its number, or a second unit at the end: `1 oz ml`.
        A word in the middle may only look like a unit: `2 oz El Dorado`."""
        if isinstance(found, Unsized) or UNITS[found.unit].base_unit == "mpc":
            return
        if self._has_no_unit:
            raise MeasureRefused(f"`{word}` stands apart from its number")
        if is_last and found.unit != term.unit:
            raise MeasureRefused(f"it says both {term.unit} and {word}. Write one of them.")

    def _is_of_a_name(self, position: int) -> bool:
        """Returns whether a number is part of a name: 151-proof, 12 year old, Licor 43."""
        if self._phrase.text(position) in self._ingredient:
            return True
        following = position + 1 + (self._phrase.text(position + 1) == "-")
        return self._phrase.text(following) in AFTER_A_NAME

    # Amounts without a number ----------------------------------------------------------------

    def _bare(self) -> Term:
        if self._phrase.text(0) in PLACEHOLDERS:
            raise MeasureRefused(_MISSING)
        measures: list[Measure] = []
        unsized: list[Unsized] = []
        position = 0
        while position < len(self._tokens):
            found, after = self._phrase.look_up(position)
            if isinstance(found, Unsized):
                unsized.append(found)
            elif found is not None:
                measures.append(found)
            else:
                self._take_word(position)
            position = max(after, position + 1)
        if (
            len(measures) == 1
            and measures[0].stands_alone
            and all(garnish.is_garnish for garnish in unsized)
        ):
            for garnish in unsized:
                self._be_optional(garnish)
            self.notes.append("no number, so one is taken")
            term = self._measured(Fraction(1), measures[0])
            if self._unread:
                self.notes.append("not read: " + " ".join(self._unread))
            return term
        if unsized:
            return self._usual(unsized[0]) or self._by_size(Fraction(1), unsized[0])
        if measures:
            raise MeasureRefused(f"the number is missing. Write {EXAMPLES}.")
        raise MeasureRefused(_MISSING)

    def _usual(self, measure: Unsized) -> Term | None:
        """Returns the usual amount of a rinse, a sprinkle of spice or a top-up, unless the bar has
        its own."""
        is_rinse = any(token.text == "rinse" for token in self._tokens)
        is_spice = measure.name == "sprinkle" and is_dusted(self._ingredient)
        if measure.name in self._sizes or not (
            is_spice or (is_rinse and measure.name == "squeeze")
        ):
            return self._top_up(measure)
        usual = Term(Fraction(measure.suggested_amount), measure.suggested_unit)
        self._say_once(f"a {'sprinkle' if is_spice else 'rinse'} is read as {usual}")
        return usual

    def _top_up(self, measure: Unsized) -> Term | None:
        """Returns the usual amount of a mixer that fills the glass, unless the bar has its own."""
        if measure.name not in {"top", "fill"} or measure.name in self._sizes:
            return None
        if not TOPPINGS.isdisjoint(self._ingredient[-1:]):
            return None
        usual = Term(Fraction(measure.suggested_amount), measure.suggested_unit)
        self._say_once(f"a top-up is read as {usual}")
        return usual


def is_dusted(name: Sequence[str]) -> bool:
    """Detects the words of `nutmeg` or `ground cinnamon on top`, but not of `nutmeg syrup`."""
    head = list(itertools.takewhile(lambda word: word not in {"on", "for", "to"}, name))
    last = [word for word in head if word not in GROUND][-1:]
    is_ground = not GROUND.isdisjoint(head) or head[-2:] == ["black", "pepper"]
    return not DUSTED.isdisjoint(last) or (is_ground and not SPICES.isdisjoint(last))


def _is_phrase(found: Measure | Unsized) -> bool:
    """Returns whether this measure is an ordinary word unless it directly follows a number."""
    return isinstance(found, Unsized) and found.name in {"garnish", "taste", "some", "top", "fill"}


def _fruit(named: list[str]) -> str | None:
    # Try pairs first: `citron vert` is a lime, `citron` a lemon.
    for word in (*map(" ".join, itertools.pairwise(named)), *named):
        for stem in (word, word.removesuffix("s"), word.removesuffix("n")):
            if juice_ml(stem) is not None:
                return stem
    return None


def _unknown(unread: list[str]) -> str:
    word = " ".join(unread)[:40]
    mistyped = unread[0][:40]
    # Limit the candidates, because a file may contain thousands of unknown words.
    candidates = [
        spelling
        for spelling in MEASURES
        if spelling[0] == mistyped[0] and abs(len(spelling) - len(mistyped)) <= 2
    ]
    near = difflib.get_close_matches(mistyped, candidates, n=1, cutoff=0.8)
    hint = f" Did you mean `{near[0]}`?" if near and near[0] not in unread else ""
    return f"`{word}` is not a known measure.{hint} Write {EXAMPLES}."
