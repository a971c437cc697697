"""A member's disk: an ext4 file system on a loop device, backed by a new image file."""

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
"""The size of the sparse image file. A round writes about a tenth of it."""
_UNMOUNT_S_MAX: Final = 60.0
_EXT4_IOC_SHUTDOWN: Final = 0x8004587D
_WITHOUT_FLUSH: Final = 2
"""EXT4_GOING_FLAGS_NOLOGFLUSH: shut down without flushing the data or the journal."""


class Volume:
    """An empty volume mounted at `folder`. The mount and its loop device vanish with the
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
        """Flushes the files that were copied to the volume, as initdb does for the files it
        creates."""
        run("sync", "--file-system", self.folder)

    def written_bytes(self) -> int:
        """Returns the bytes that have reached the device, including the file system's journal."""
        device = self.folder.stat().st_dev
        counters = Path(f"/sys/dev/block/{os.major(device)}:{os.minor(device)}/stat").read_text()
        return int(counters.split()[6]) * 512

    def fail(self) -> None:
        """Shuts the file system down, so that all I/O fails and unflushed data is lost.
        `remount` shows what survived."""
        assert self.folder.is_mount(), "or this would hit the file system around it"
        opened = os.open(self.folder, os.O_RDONLY)
        try:
            fcntl.ioctl(opened, _EXT4_IOC_SHUTDOWN, struct.pack("I", _WITHOUT_FLUSH))
        finally:
            os.close(opened)

    def remount(self) -> None:
        """Remounts the volume, as a reboot would. The volume must not be in use."""
        self._unmount()
        self._mount()

    def keep_copy(self) -> None:
        """Saves a copy of the disk for `put_copy_back`. The volume must not be in use."""
        self._unmount()
        run("cp", "--sparse=always", self._image, self._copy)
        self._mount()

    def put_copy_back(self) -> None:
        """Restores the disk from the copy that `keep_copy` saved. The volume must not be in use."""
        self._unmount()
        self._copy.replace(self._image)
        self._mount()

    @contextlib.contextmanager
    def filled(self, *, free_bytes: int) -> Generator[None]:
        """Fills the disk until only `free_bytes` remain, and frees it when the context ends."""
        filler = self.folder / "filler"
        with filler.open("wb") as opened:
            size_bytes = 0
            # Allocate half at a time, since the file's extents and the member also use space.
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
