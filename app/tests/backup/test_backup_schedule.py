"""The rules for which member backs up, when a backup is due, and what retention deletes."""

from datetime import datetime

from bitebyte.backup.formats import BackupName, FoundBackup, SegmentName
from bitebyte.backup.schedule import is_due, outdated, outdated_log, turn_of

DAY_S = 24 * 3600


def test_backup_duty_goes_to_followers_in_order_and_to_the_leader_last() -> None:
    voters = (11, 12, 13)
    assert [turn_of(own, leader_id=12, voters=voters) for own in voters] == [0, 2, 1]
    assert turn_of(14, leader_id=12, voters=voters) == -1
    assert turn_of(11, leader_id=11, voters=(11,)) == 0


def test_backup_is_due_once_a_day_at_the_configured_hour() -> None:
    night = datetime(2026, 12, 24, 5, 1)
    assert is_due(None, now=night, hour=5)
    assert is_due(datetime(2026, 12, 24, 4, 59), now=night, hour=5)
    assert not is_due(datetime(2026, 12, 24, 5, 0), now=night, hour=5)
    evening = datetime(2026, 12, 24, 22, 0)
    assert not is_due(datetime(2026, 12, 24, 5, 0), now=evening, hour=5)
    early = datetime(2026, 12, 24, 4, 0)
    assert not is_due(datetime(2026, 12, 23, 5, 0), now=early, hour=5)


def _found(day: int, *, is_whole: bool = True, is_verified: bool = True) -> FoundBackup:
    return FoundBackup(BackupName(day * DAY_S, day * 100, 7), 1, is_whole, is_verified)


def test_retention_deletes_old_backups_but_keeps_the_three_newest_verified() -> None:
    found = [_found(1), _found(2), _found(3), _found(4), _found(5, is_verified=False)]
    gone = outdated(found, now_s=100 * DAY_S, kept_s=30 * DAY_S)
    assert [name.index for name in gone] == [100, 500]
    assert outdated(found, now_s=6 * DAY_S, kept_s=30 * DAY_S) == ()


def test_retention_deletes_an_incomplete_backup_after_a_day() -> None:
    found = [_found(1, is_whole=False, is_verified=False), _found(2)]
    assert outdated(found, now_s=DAY_S + 100, kept_s=30 * DAY_S) == ()
    [gone] = outdated(found, now_s=3 * DAY_S, kept_s=30 * DAY_S)
    assert gone.index == 100


def test_retention_deletes_only_log_segments_that_no_backup_needs() -> None:
    segments = [SegmentName(7, 1, 200), SegmentName(7, 201, 301), SegmentName(7, 302, 400)]
    kept = [_found(3).name, _found(4).name]
    assert outdated_log(segments, kept) == (segments[0],)
    assert outdated_log(segments, []) == ()
