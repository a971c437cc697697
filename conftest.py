"""What every suite shares."""

import gc
import os
import shutil

MEMORY_DISK = "/dev/shm"
MEMORY_DISK_FREE_BYTES_MIN = 8 * 2**30
"""Databases of the largest suite take half of that at once."""


def pytest_configure() -> None:
    """Temporary folders are in memory where there is room: the databases of the tests have fsync
    on, and a disk that others use too would decide how long they take. PYTEST_DEBUG_TEMPROOT,
    pytest's own setting, puts them elsewhere."""
    if "PYTEST_DEBUG_TEMPROOT" not in os.environ and _has_room(MEMORY_DISK):
        os.environ["PYTEST_DEBUG_TEMPROOT"] = MEMORY_DISK


def pytest_collection_finish() -> None:
    """Modules and collected tests live until the end. Scanning them again and again costs CPU, and
    pauses the members that run in this process."""
    gc.collect()
    gc.freeze()


def _has_room(folder: str) -> bool:
    return os.access(folder, os.W_OK) and (
        shutil.disk_usage(folder).free >= MEMORY_DISK_FREE_BYTES_MIN
    )
