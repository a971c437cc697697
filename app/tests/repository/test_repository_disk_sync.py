"""On macOS, syncs flush the drive's cache with F_FULLFSYNC, which these tests mock."""

import errno
import fcntl
import os
from pathlib import Path

import pytest

from bitebyte.disk_sync import sync_folder

F_FULLFSYNC = 51


def calls_on_macos(monkeypatch: pytest.MonkeyPatch, *, error: int | None = None) -> list[str]:
    calls: list[str] = []

    def full_fsync(_descriptor: int, command: int) -> None:
        assert command == F_FULLFSYNC
        calls.append("F_FULLFSYNC")
        if error is not None:
            raise OSError(error, os.strerror(error))

    monkeypatch.setattr(fcntl, "F_FULLFSYNC", F_FULLFSYNC, raising=False)
    monkeypatch.setattr(fcntl, "fcntl", full_fsync)
    monkeypatch.setattr(os, "fsync", lambda _: calls.append("fsync"))
    return calls


@pytest.mark.parametrize(
    ("error", "expected"), [(None, ["F_FULLFSYNC"]), (errno.ENOTSUP, ["F_FULLFSYNC", "fsync"])]
)
def test_fsync_is_only_used_where_the_file_system_has_no_full_sync(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, error: int | None, expected: list[str]
) -> None:
    calls = calls_on_macos(monkeypatch, error=error)
    sync_folder(tmp_path)
    assert calls == expected


def test_a_failed_full_sync_is_not_retried(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    calls = calls_on_macos(monkeypatch, error=errno.EIO)
    with pytest.raises(OSError, match=os.strerror(errno.EIO)):
        sync_folder(tmp_path)
    assert calls == ["F_FULLFSYNC"]
