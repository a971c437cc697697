"""The two counts of `make profile` are two: each follows its own evidence."""

import pytest
from bench.load import LoadFailed
from bench.probe.inside import Block
from bench.probe.outside import count_both_ways

WHOLE = Block(False, 100, {"apply (domain/apply.py)": 30, "run (runners.py)": 70})


@pytest.mark.parametrize(
    ("lacking", "taken_out"),
    [
        (Block(True, 70, {"run (runners.py)": 70}), 0.3),
        (Block(True, 80, {"apply_or_repeat (inside.py)": 10, "run (runners.py)": 70}), 0.3),
        (Block(True, 50, {"run (runners.py)": 70}), 0.5),
    ],
    ids=["they agree", "the stand-in costs something", "the samples have missed something"],
)
def test_parts_count_by_their_samples_and_by_what_their_lack_saves(
    lacking: Block, taken_out: float
) -> None:
    assert count_both_ways([[lacking, WHOLE] * 3]) == pytest.approx(
        {"sampled": 0.3, "taken out": taken_out, "its standard error": 0}
    )


def test_a_run_too_short_to_compare_does_not_count() -> None:
    with pytest.raises(LoadFailed, match="too few blocks"):
        count_both_ways([[WHOLE], []])
