"""Work that nobody waits for gathers longer in a rush, and only then."""

import pytest

from bitebyte.node.pace import Pace


class Evening:
    def __init__(self) -> None:
        self.now_s = 0.0
        self.pace = Pace(lambda: self.now_s)

    def second_of(self, entries: int) -> set[float]:
        """What a delay of 1 was at each of them."""
        delays = set[float]()
        for _ in range(entries):
            self.now_s += 1 / entries
            self.pace.note_applied(1)
            delays.add(self.pace.stretch(1))
        return delays


@pytest.mark.parametrize(("entries_per_s", "delay"), [(1, 1), (90, 1), (110, 4), (5000, 4)])
def test_delays_are_four_times_as_long_from_a_hundred_entries_a_second(
    entries_per_s: int, delay: int
) -> None:
    evening = Evening()
    evening.second_of(entries_per_s)
    assert evening.second_of(entries_per_s) | evening.second_of(entries_per_s) == {delay}


def test_a_second_after_a_rush_nothing_is_left_of_it() -> None:
    evening = Evening()
    evening.second_of(5000)
    evening.now_s += 1
    assert evening.pace.stretch(1) == 1
