"""Tests the ingredient matcher on model-labelled names from shops, labels and recipe sites."""

import csv
from collections import Counter
from pathlib import Path

import pytest

from bitebyte.classics.brands import find_kinds, recognise

with (Path(__file__).parent / "names.csv").open(encoding="utf-8") as file:
    NAMES = list(csv.DictReader(file))


def outcome(row: dict[str, str]) -> str:
    found = recognise(row["name"], round(float(row["abv"]) * 10) if row["abv"] else None)
    if found.kind is not None:
        return "right" if found.kind.name == row["kind"] else "wrong"
    if found.candidates:
        return "asked"
    return "unknown" if row["kind"] else "right"


def test_no_sample_name_is_matched_to_the_wrong_kind_without_asking() -> None:
    assert [row["name"] for row in NAMES if outcome(row) == "wrong"] == []


def test_matcher_accuracy_equals_the_figures_in_the_manual() -> None:
    """If these figures change, update docs/running-a-bar/shelf.md."""
    tuned = {row["name"].casefold() for row in NAMES if row["set"] == "tuning"}
    rows = [row for row in NAMES if row["set"] == "tuning" or row["name"].casefold() not in tuned]
    held_out = [row for row in rows if row["set"] == "held-out"]
    print(Counter(outcome(row | {"abv": ""}) for row in held_out), Counter(map(outcome, held_out)))
    assert Counter((row["set"], outcome(row)) for row in rows) == {
        ("tuning", "right"): 251,
        ("tuning", "asked"): 64,
        ("held-out", "right"): 100,
        ("held-out", "asked"): 9,
        ("held-out", "unknown"): 1,
    }


@pytest.mark.parametrize(
    ("name", "candidate"),
    [
        ("Jack Daniel's Whiskey Sour", "Bourbon"),
        ("Warner's Honeybee Gin", "Gin"),
        ("Scotch bonnet", "Blended Scotch"),
        ("Don Julio 1942", "Blanco tequila"),
        ("Acme rum", "White rum"),
        ("Diet Coke", "Cola"),
        ("Whole egg", "Egg white"),
    ],
)
def test_ambiguous_name_returns_candidates_instead_of_a_match(name: str, candidate: str) -> None:
    found = recognise(name)
    assert (found.kind, found.candidates[0].name) == (None, candidate)


@pytest.mark.parametrize(
    ("text", "kinds"),
    [
        ("apple juice", ["Apple juice"]),
        ("eggs", ["Egg white"]),
        ("gin", ["Gin", "Old Tom gin", "Sloe gin"]),
    ],
)
def test_search_matches_word_prefixes_but_not_substrings(text: str, kinds: list[str]) -> None:
    assert [kind.name for kind in find_kinds(text)] == kinds
