"""The recovery window holds only times that the cluster's lineage can be restored to."""

from pathlib import Path

import pytest
from msgspec.structs import replace
from node_commands import register
from obstore.store import LocalStore

from bitebyte.backup.cipher import Cipher
from bitebyte.backup.formats import (
    HEADER_PATH,
    BackupName,
    Head,
    Origin,
    SegmentName,
    encode,
    encode_segment,
    head_path,
    lineage_id,
    origin_path,
)
from bitebyte.backup.reading import RestoreTarget
from bitebyte.backup.recovery_window import RecoveryWindow, read_last_gap, read_window
from bitebyte.backup.restoration import choose_backups
from bitebyte.backup.store import BackupStore
from bitebyte.node.envelope import encode_envelope
from bitebyte.raft.types import Entry

OWN, OTHER = 1, 2
VERIFIED = "manifest verified"


@pytest.mark.parametrize(
    ("backups", "segments", "first_s"),
    [
        pytest.param({10: VERIFIED, 20: VERIFIED}, [(1, 30)], 10, id="intact"),
        pytest.param({10: VERIFIED, 40: VERIFIED}, [(1, 30)], 10, id="a backup ahead of the log"),
        pytest.param({10: VERIFIED, 20: VERIFIED}, [(1, 14), (16, 30)], 20, id="a covered gap"),
        pytest.param({10: VERIFIED, 20: VERIFIED}, [(1, 25)], 0, id="the end is lost"),
        pytest.param({10: "manifest", 20: VERIFIED}, [(1, 30)], 20, id="unverified"),
        pytest.param({10: "verified", 20: VERIFIED}, [(1, 30)], 20, id="no manifest"),
        pytest.param({10: f"{VERIFIED} failed", 20: VERIFIED}, [(1, 30)], 20, id="failed"),
        pytest.param({}, [(1, 30)], 0, id="only another cluster has a backup"),
    ],
)
async def test_window_begins_at_the_oldest_verified_backup_with_an_unbroken_log(
    backups: dict[int, str], segments: list[tuple[int, int]], first_s: int, tmp_path: Path
) -> None:
    """Entry N is written in second N, and the log has been archived up to entry 30."""
    (tmp_path / HEADER_PATH).write_text("{}")
    store = BackupStore(LocalStore(tmp_path), str(tmp_path), Cipher.draw())
    for cluster_id, found in ((OWN, backups), (OTHER, {5: VERIFIED, 50: VERIFIED})):
        for index, files in found.items():
            for file in files.split():
                await store.write(f"{BackupName(index, index, cluster_id).path}/{file}", b"")
    for first, last in segments:
        await store.write(SegmentName(OWN, first, last).path, b"")
    await store.write(SegmentName(OTHER, 1, 60).path, b"")
    await store.write(head_path(OWN), encode(Head(index=30, at_ms=30_000)))
    expected = RecoveryWindow(first_s * 1000, 30_000) if first_s else RecoveryWindow()
    assert await read_window(store, OWN) == expected
    gap = await read_last_gap(store, OWN, expected)
    assert (gap and (gap.from_ms, gap.to_ms)) == ((10_000, 20_000) if len(segments) > 1 else None)


@pytest.mark.parametrize(
    ("own_backup_s", "parent_backup_s", "parent_log_from", "first_s"),
    [
        pytest.param(110, 10, 1, 10, id="backed up right after the restore"),
        pytest.param(9000, 10, 1, 9000, id="the first backups have expired"),
        pytest.param(110, 10, 20, 110, id="the parent's log has a gap"),
        pytest.param(110, 105, 1, 110, id="the parent has only later backups"),
    ],
)
async def test_window_reaches_back_into_the_lineage_that_was_restored(
    own_backup_s: int, parent_backup_s: int, parent_log_from: int, first_s: int, tmp_path: Path
) -> None:
    """The cluster was restored in second 100."""
    (tmp_path / HEADER_PATH).write_text("{}")
    store = BackupStore(LocalStore(tmp_path), str(tmp_path), Cipher.draw())
    for backup in (BackupName(own_backup_s, 31, OWN), BackupName(parent_backup_s, 10, OTHER)):
        await store.write(backup.manifest_path, b"")
        await store.write(backup.verified_path, b"")
    await store.write(SegmentName(OTHER, parent_log_from, 30).path, b"")
    await store.write(origin_path(OWN), encode(Origin(parent_id=OTHER, index=30, at_ms=100_000)))
    window = await read_window(store, OWN)
    assert window == RecoveryWindow(first_s * 1000, own_backup_s * 1000)
    [chosen] = await choose_backups(store, None, RestoreTarget(window.first_ms), lineage_id(OWN))
    assert chosen.made_at_s == first_s


@pytest.mark.parametrize("head_index", [12, 13], ids=["head is being written", "head is current"])
async def test_window_ends_at_the_last_command_however_many_restarts_follow(
    head_index: int, tmp_path: Path
) -> None:
    """Each restart archives a segment that holds only the new leader's empty entry."""
    (tmp_path / HEADER_PATH).write_text("{}")
    store = BackupStore(LocalStore(tmp_path), str(tmp_path), Cipher.draw())
    backup = BackupName(10, 10, OWN)
    await store.write(backup.manifest_path, b"")
    await store.write(backup.verified_path, b"")
    command = encode_envelope(1, 1, replace(register("ada@example.org"), at_ms=20_000))
    for entry in (Entry(1, 11, command), Entry(2, 12, b""), Entry(3, 13, b"")):
        name = SegmentName(OWN, entry.index, entry.index)
        await store.write(name.path, encode_segment(OWN, (entry,)))
    await store.write(head_path(OWN), encode(Head(index=head_index, at_ms=90_000)))
    assert await read_window(store, OWN) == RecoveryWindow(10_000, 20_000)
