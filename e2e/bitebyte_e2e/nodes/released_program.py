"""Unpacks the recorded program of an earlier release."""

import os
import shutil
from pathlib import Path
from typing import Final

REPOSITORY: Final = Path(__file__).resolve().parents[3]


def unpack_release(number: int) -> Path:
    """Returns the folder with a release's sources, for `NodeProcess.program`. They use the
    currently installed packages, and stay in the build folder so that they are compiled only
    once."""
    folder = REPOSITORY / "build" / "released" / str(number)
    if not folder.exists():
        fresh = folder.with_name(f"{number}.new-{os.getpid()}")
        archive = REPOSITORY / "e2e" / "releases" / str(number) / "program.tar.xz"
        shutil.unpack_archive(archive, fresh)
        fresh.rename(folder)
    return folder
