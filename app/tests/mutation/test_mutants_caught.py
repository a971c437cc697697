"""Checks that the simulator detects every mutant within its seed budget."""

import pytest

from bitebyte_simulation.mutant_search import search_all, table

pytestmark = pytest.mark.part("mutation")


MUTANTS_MIN = 30


@pytest.mark.timeout(1200)
def test_every_mutant_is_caught() -> None:
    exhibits = list(search_all(jobs=2))
    assert len(exhibits) >= MUTANTS_MIN
    assert all(exhibit.invariant for exhibit in exhibits), "\n" + "\n".join(table(exhibits))
