"""Tests looking up the state hashes of recent entries by index."""

from bitebyte.node.apply.hash_history import HASH_HISTORY_ENTRIES, HashHistory


def test_hash_history_continues_from_the_stored_hashes() -> None:
    history = HashHistory([(6, b"6"), (7, b"7")], applied_index=7)
    history.extend([b"8", b"9"])
    assert [history.at(index) for index in range(5, 11)] == [None, b"6", b"7", b"8", b"9", None]


def test_stored_hashes_before_a_gap_are_ignored() -> None:
    stored = [(4, b"4"), (6, b"6"), (7, b"7")]
    assert list(map(HashHistory(stored, applied_index=7).at, (5, 6, 7))) == [None, b"6", b"7"]
    assert list(map(HashHistory(stored[1:], applied_index=9).at, (7, 8, 9))) == [None] * 3


def test_hash_history_drops_the_oldest_hash_when_full() -> None:
    history = HashHistory([], applied_index=100)
    history.extend([b"%d" % index for index in range(101, 102 + HASH_HISTORY_ENTRIES)])
    assert (history.at(101), history.at(102)) == (None, b"102")
