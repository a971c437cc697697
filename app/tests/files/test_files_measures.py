from fractions import Fraction
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st
from measure_corpus import OPTIONAL, READ, REFUSED, REFUSED_OTHERWISE, spellings

from bitebyte.domain.kernel.limits import QUANTITY_BASE_MAX
from bitebyte.domain.kernel.units import UNITS, parse_quantity
from bitebyte.measures.known_measures import MEASURES, UNSIZED_NAMES, Measure
from bitebyte.measures.numbers import parse_decimal, spell
from bitebyte.measures.parser import (
    Reading,
    describe_quantity,
    read_measure,
    suggested_size,
)
from bitebyte.measures.term import MeasureRefused
from bitebyte.measures.tokens import LENGTH_MAX, tokenize

BOUNDED_LENGTH = 600
"""The most characters in one reason, or in all notes together, so that they stay readable."""


def entries(groups: dict[str, str]) -> list[tuple[str, str, str]]:
    return [
        (typed, ingredient, expected.strip())
        for expected, group in groups.items()
        for typed, ingredient in spellings(group)
    ]


def test_each_measure_of_the_corpus_is_read() -> None:
    """Loops in one test, because pytest's overhead per case exceeds the cost of the case."""
    for typed, ingredient, expected in entries(READ):
        quantity = read_measure(typed, ingredient=ingredient).quantity
        assert f"{quantity.base} {quantity.base_unit}" == expected, (typed, ingredient)


@pytest.mark.parametrize(("typed", "ingredient"), spellings(OPTIONAL))
def test_a_garnish_is_optional(typed: str, ingredient: str) -> None:
    assert read_measure(typed, ingredient=ingredient).is_optional


def test_measures_without_a_garnish_marker_are_not_optional() -> None:
    assert not any(
        read_measure(typed, ingredient=ingredient).is_optional
        for typed, ingredient, _ in entries(READ)
        if "rim" not in typed
    )


@pytest.mark.parametrize("typed", ["", "  ", "\n", ";", "—", "1 " * 101])
def test_empty_or_overlong_measure_is_refused(typed: str) -> None:
    with pytest.raises(MeasureRefused, match=r"no amount is given|at most 200 characters"):
        read_measure(typed)


@pytest.mark.parametrize(("typed", "ingredient", "unsized"), entries(REFUSED))
def test_measure_without_a_fixed_size_is_refused_until_a_size_is_given(
    typed: str, ingredient: str, unsized: str
) -> None:
    with pytest.raises(MeasureRefused, match="say at the upload how much") as raised:
        read_measure(typed, ingredient=ingredient)
    assert raised.value.unsized == unsized
    sizes = {unsized: parse_quantity("2", "cl")}
    reading = read_measure(typed, ingredient=ingredient, sizes=sizes)
    assert reading.quantity.base_unit == "ul"
    assert any("as this upload says" in note for note in reading.notes)


@pytest.mark.parametrize(("typed", "ingredient", "reason"), entries(REFUSED_OTHERWISE))
def test_bad_measure_is_refused_with_the_reason(typed: str, ingredient: str, reason: str) -> None:
    with pytest.raises(MeasureRefused) as raised:
        read_measure(typed, ingredient=ingredient)
    assert reason in str(raised.value)
    assert raised.value.unsized == ""


def test_corpus_has_over_600_valid_and_200_refused_measures() -> None:
    read, refused = len(entries(READ)), len(entries(REFUSED)) + len(entries(REFUSED_OTHERWISE))
    assert read > 600
    assert refused > 200


@pytest.mark.parametrize(
    ("typed", "ingredient", "note"),
    [
        ("1-2 oz", "", "used the upper end of 1 to 2"),
        ("1 oz - 2 oz", "", "used the upper end of 1 oz to 2 oz"),
        ("1-1/2 oz", "", "1-1/2 is read as 1 1/2"),
        ("2/4 oz", "", "2/4 is read as 1/2"),
        ("about 2 oz", "", "taken as exact, though it says about"),
        ("at least 2 oz", "", "the least amount is taken"),
        ("70ml/2fl oz", "", "said twice: 70 ml is taken, not 2 oz"),
        ("1 oz + 1 tsp", "", "1 oz and 1 tsp are added"),
        ("1 pint", "", "a US pint is 16 oz; an imperial one is 568 ml"),
        ("1 splash", "", "a splash is read as 5 ml; bars pour from 2 to 15"),
        ("dash", "", "no number, so one is taken"),
        ("2", "Lime", "no unit, so pieces are counted"),
        ("1 oz white", "Rum", "not read: white"),
        ("Juice of 1/2", "Lime", "the juice of 1/2 is taken as 1/2 piece"),
        ("Juice of 1/2", "Lime juice", "one lime gives 30 ml of juice"),
        ("1 slice for garnish", "", "a garnish, so optional"),
        ("2 (12 oz) cans", "", "2 of 12 oz"),
        ("1 lb", "", "rounded to 453,592 mg"),
    ],
)
def test_assumption_about_an_ambiguous_measure_is_reported_in_a_note(
    typed: str, ingredient: str, note: str
) -> None:
    assert note in read_measure(typed, ingredient=ingredient).notes


@pytest.mark.parametrize(
    "typed", ["45 ml", "1 1/2 oz", "2 dashes", "½ oz", "1,5 cl", "2 TL", "1 l"]
)
def test_unambiguous_measure_has_no_note(typed: str) -> None:
    assert read_measure(typed).notes == ()


def test_quantity_description_shows_the_typed_metric_and_base_amounts() -> None:
    assert describe_quantity(read_measure("1 1/2 oz").quantity) == "1.5 oz = 45 ml (45,000 µl)"
    assert describe_quantity(read_measure("45 ml").quantity) == "45 ml (45,000 µl)"
    third = read_measure("1/3", ingredient="Cucumber")
    assert describe_quantity(third.quantity) == "0.333333 piece (333 thousandths of a piece)"


def test_a_mistyped_measure_gets_a_suggestion() -> None:
    with pytest.raises(MeasureRefused, match="Did you mean `teaspoon`"):
        read_measure("1 teapsoon")


def test_stated_sizes_are_used_unless_the_row_gives_its_own_size() -> None:
    sizes = {"can": parse_quantity("330", "ml"), "part": parse_quantity("1", "oz")}
    assert read_measure("2 cans", sizes=sizes).quantity.base == 660_000
    assert read_measure("1/2 part", sizes=sizes).quantity.base == 15_000
    assert read_measure("1 can (12 oz)", sizes=sizes).quantity.base == 360_000
    mint = {"handful": parse_quantity("10", "leaf")}
    assert read_measure("1 handful", sizes=mint).quantity.base == 10_000
    assert read_measure("garnish", sizes={"garnish": parse_quantity("1", "piece")}).is_optional


# The table of measures


def test_zero_before_a_top_up_is_no_amount_and_other_zeros_ask_for_no_size() -> None:
    sizes = {"top": parse_quantity("80", "ml")}
    assert read_measure("0 top", ingredient="Cola", sizes=sizes).quantity.base == 80_000
    assert read_measure("0 top", ingredient="Cola") == read_measure("top", ingredient="Cola")


def test_one_top_up_is_the_usual_amount_and_another_small_number_is_asked():
    assert read_measure("1 top up", ingredient="Cola") == read_measure("top", ingredient="Cola")
    for amount, ingredient in (("12 top up", "Cola"), ("1 top up", "Cream")):
        with pytest.raises(MeasureRefused):
            read_measure(amount, ingredient=ingredient)
    with pytest.raises(MeasureRefused, match="missing") as refused:
        read_measure("0 shots")
    assert not refused.value.unsized


def test_every_spelling_in_the_measure_table_survives_tokenizing() -> None:
    for spelling in MEASURES:
        assert " ".join(token.text for token in tokenize(spelling)) == spelling


def test_every_measure_has_a_known_unit_and_a_positive_size() -> None:
    for measure in MEASURES.values():
        if isinstance(measure, Measure):
            assert measure.unit in UNITS
            assert measure.factor > 0
    for name in UNSIZED_NAMES:
        size = suggested_size(name)
        assert size is None or parse_quantity(*size).base > 0


def test_manual_lists_every_measure_without_a_fixed_size() -> None:
    page = (Path(__file__).parents[3] / "docs" / "running-a-bar" / "menu-files.md").read_text(
        encoding="utf-8"
    )
    assert [name for name in UNSIZED_NAMES if f"`{name}`" not in page] == []


# Arbitrary input

words = st.sampled_from(
    [*MEASURES, "of", "a", "to", "or", "and", "plus", "x", "juice of", "half", "about", "fresh"]
)
numbers = st.sampled_from(
    [
        "1",
        "2",
        "1/2",
        "1 1/2",
        "½",
        "0.5",
        ".5",
        "0,5",
        "1-2",
        "1-1/2",
        "12",
        "1/0",
        "999999999",
        "0",
    ]
)
signs = st.sampled_from(["-", "/", "(", ")", "+", ",", ".", "~", "=", "%", "x", "&", "'"])
messy = st.lists(st.one_of(numbers, words, signs, st.text(max_size=3)), max_size=12).map(" ".join)
ingredients = st.sampled_from(["", "Gin", "Lime", "Lime juice", "Egg white", "Ice cube"])


def read_or_reason(typed: str, ingredient: str) -> Reading | None:
    reason = ""
    try:
        reading = read_measure(typed, ingredient=ingredient)
    except MeasureRefused as refused:
        reason, reading = str(refused), None
    if reading is None:
        assert 0 < len(reason) <= BOUNDED_LENGTH
        return None
    assert 1 <= reading.quantity.base <= QUANTITY_BASE_MAX
    assert len("; ".join(reading.notes)) <= BOUNDED_LENGTH
    return reading


@given(st.one_of(messy, st.text(max_size=300)), ingredients)
def test_any_text_is_refused_or_read_as_a_quantity_that_round_trips(
    typed: str, ingredient: str
) -> None:
    reading = read_or_reason(typed, ingredient)
    if reading is None:
        return
    quantity = reading.quantity
    assert parse_quantity(quantity.amount, quantity.unit) == quantity
    again = read_measure(f"{quantity.amount} {quantity.unit}")
    assert again.quantity == quantity
    assert not again.is_optional
    assert all(note.startswith("rounded to") for note in again.notes)


@given(st.integers(0, 30), st.integers(1, 31), st.integers(2, 32), st.sampled_from(sorted(UNITS)))
def test_mixed_numbers_are_exact_to_half_a_base_unit(
    whole: int, over: int, under: int, unit: str
) -> None:
    if over >= under:
        return
    exact = (whole + Fraction(over, under)) * UNITS[unit].base_units
    try:
        base = read_measure(f"{whole} {over}/{under} {unit}").quantity.base
    except MeasureRefused:
        assert exact < Fraction(1, 2)
    else:
        assert abs(base - exact) <= Fraction(1, 2)


@given(st.fractions(0, 1000, max_denominator=64))
def test_spelled_decimal_number_round_trips(value: Fraction) -> None:
    spelled = spell(value)
    if "/" not in spelled and value > 0:
        assert abs(parse_decimal(spelled) - value) <= Fraction(1, 10**6)


def test_longest_repetitive_measures_are_read_or_refused() -> None:
    """These patterns would expose exponential backtracking or deep recursion in the grammar."""
    patterns = (
        "1 ", "1 can ", "1 (", "1/", "a ", "1 oz or ", "dash + 1 ", "1-2 ", "x 1 x ", "two and ",
        "half a ",
    )  # fmt: skip
    for pattern in patterns:
        typed = (pattern * LENGTH_MAX)[:LENGTH_MAX]
        read_or_reason(typed, "Lime")
