"""A member's disk: ext4 on a loop device of an image file that is made here."""

import contextlib
import fcntl
import os
import struct
from collections.abc import Generator
from pathlib import Path
from typing import Final

from bitebyte_cluster.commands import run, succeeds
from bitebyte_e2e.waiting import wait_until

SIZE_BYTES: Final = 2**30
"""Sparse: a round writes a tenth of it."""
_UNMOUNT_S_MAX: Final = 60.0
_EXT4_IOC_SHUTDOWN: Final = 0x8004587D
_WITHOUT_FLUSH: Final = 2
"""EXT4_GOING_FLAGS_NOLOGFLUSH: neither data nor journal are written any more."""


class Volume:
    """Empty and mounted at `folder`. The loop device goes with the mount, and that with the
    sandbox."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self._image = folder.with_suffix(".ext4")
        self._copy = folder.with_suffix(".earlier")
        folder.mkdir()
        self._image.touch()
        os.truncate(self._image, SIZE_BYTES)
        run("mkfs.ext4", "-q", "-m", "0", "-E", "lazy_journal_init=1", self._image)
        self._mount()

    def sync(self) -> None:
        """Makes durable what was copied there, as initdb does with what it makes."""
        run("sync", "--file-system", self.folder)

    def fail(self) -> None:
        """From this moment nothing reaches the disk, and every use of it is an error. What was only
        in the page cache is lost: `remount` shows what is left."""
        assert self.folder.is_mount(), "or this would hit the file system around it"
        opened = os.open(self.folder, os.O_RDONLY)
        try:
            fcntl.ioctl(opened, _EXT4_IOC_SHUTDOWN, struct.pack("I", _WITHOUT_FLUSH))
        finally:
            os.close(opened)

    def remount(self) -> None:
        """As after a boot. Nobody may use it."""
        self._unmount()
        self._mount()

    def keep_copy(self) -> None:
        """Of the disk as it is, for `put_copy_back`. Nobody may use it."""
        self._unmount()
        run("cp", "--sparse=always", self._image, self._copy)
        self._mount()

    def put_copy_back(self) -> None:
        """Nobody may use it."""
        self._unmount()
        self._copy.replace(self._image)
        self._mount()

    @contextlib.contextmanager
    def filled(self, *, free_bytes: int) -> Generator[None]:
        """Somebody else takes all room but that, for the length of the context."""
        filler = self.folder / "filler"
        with filler.open("wb") as opened:
            size_bytes = 0
            # In halves, since the file's own extents and the member take room meanwhile.
            while (left := self._free_bytes() - free_bytes) > 0:
                step_bytes = max(left // 2, 4096)
                try:
                    os.posix_fallocate(opened.fileno(), size_bytes, step_bytes)
                except OSError:
                    assert self._free_bytes() < step_bytes + 2**20, "only for lack of room"
                    break
                size_bytes += step_bytes
        try:
            yield
        finally:
            filler.unlink(missing_ok=True)

    def _free_bytes(self) -> int:
        found = os.statvfs(self.folder)
        return found.f_bavail * found.f_frsize

    def _mount(self) -> None:
        run("mount", "-o", "loop,noinit_itable", self._image, self.folder)

    def _unmount(self) -> None:
        wait_until(
            lambda: succeeds("umount", self.folder),
            what=f"the last killed process lets go of {self.folder}",
            timeout_s=_UNMOUNT_S_MAX,
        )
