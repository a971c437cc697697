"""Bugs to plant in a copy of the program, to see that the judge finds them and how soon."""

import shutil
from collections.abc import Mapping
from pathlib import Path
from typing import Final, NamedTuple

from bitebyte_e2e.released_program import REPOSITORY


class Bug(NamedTuple):
    """An edit of one file below `app/bitebyte`."""

    file: str
    sound: str
    planted: str


BUGS: Final[Mapping[str, Bug]] = {
    "acknowledges-before-durable": Bug(
        "repository/database.py", '"synchronous_commit": "on"', '"synchronous_commit": "off"'
    ),
    "reads-without-majority": Bug(
        "node/node.py",
        "future = self._loop.barriers.join(",
        "return self.progress.applied_index\n            future = self._loop.barriers.join(",
    ),
    "forgets-keys": Bug(
        "domain/kernel/limits.py",
        "IDEMPOTENCY_WINDOW_MS: Final = 24 * 3600 * 1000",
        "IDEMPOTENCY_WINDOW_MS: Final = 1000",
    ),
}


def plant(bug: Bug, folder: Path) -> Path:
    """Copies the program into `folder`, with the bug; that folder, for `NodeProcess.program`."""
    package = folder / "app" / "bitebyte"
    shutil.copytree(REPOSITORY / "app" / "bitebyte", package)
    source = (package / bug.file).read_text()
    assert source.count(bug.sound) == 1, f"{bug.file} has changed: change the bug with it"
    (package / bug.file).write_text(source.replace(bug.sound, bug.planted))
    return folder
