"""Checks that every mutant still matches the source. Only the full tier runs the mutants."""

import runpy
from pathlib import Path

import pytest

from bitebyte.raft import candidate
from bitebyte_nemesis.planted_bugs import BUGS
from bitebyte_simulation.mutant_search import NoMutants, load_mutants
from bitebyte_simulation.mutation import Edit, mutated, mutated_copy

REPOSITORY = Path(__file__).parents[3]


def test_every_simulator_mutant_applies() -> None:
    for mutant in load_mutants():
        with mutant.patch():
            pass


def test_every_operator_mutant_applies() -> None:
    for mutant in runpy.run_path(str(REPOSITORY / "operator/tests/decide_mutants.py"))["MUTANTS"]:
        with mutated(*mutant.edits):
            pass


@pytest.mark.parametrize("name", BUGS)
def test_every_fault_injection_mutant_applies_to_a_copy(name: str, tmp_path: Path) -> None:
    program = mutated_copy(BUGS[name], tmp_path)
    for edit in BUGS[name]:
        file = f"app/{edit.target.__name__.replace('.', '/')}.py"
        original, copy = ((root / file).read_text("utf-8") for root in (REPOSITORY, program))
        assert original != copy == original.replace(edit.old, edit.new)


def test_every_mutant_has_a_unique_name_and_a_source() -> None:
    mutants = load_mutants()
    assert len({mutant.name for mutant in mutants}) == len(mutants)
    assert all(mutant.source for mutant in mutants)


def test_mutated_function_is_restored_when_the_context_ends() -> None:
    before = candidate.campaign.__code__
    with mutated(Edit(candidate.campaign, "core.send", "core.respond")):
        assert candidate.campaign.__code__ is not before
    assert candidate.campaign.__code__ is before


def test_edit_that_no_longer_matches_the_source_raises() -> None:
    with (
        pytest.raises(AssertionError, match="occurs 0 times in campaign"),
        mutated(Edit(candidate.campaign, "no such text", "")),
    ):
        pass


def test_loading_mutants_without_a_source_checkout_raises(tmp_path: Path) -> None:
    with pytest.raises(NoMutants, match="source checkout"):
        load_mutants(tmp_path)
