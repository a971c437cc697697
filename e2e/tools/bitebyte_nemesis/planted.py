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
    unguarded_by: "Bug | None" = None
    """A second edit, where the program would refuse to run with the first."""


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
    "trusts-whole-pages": Bug(
        "repository/postgres_settings.py",
        '"full_page_writes": "on"',
        '"full_page_writes": "off"',
        unguarded_by=Bug("repository/database.py", '"full_page_writes": "set', '"fsync": "set'),
    ),
}


def plant(bug: Bug, folder: Path) -> Path:
    """Copies the program into `folder`, with the bug; that folder, for `NodeProcess.program`."""
    package = folder / "app" / "bitebyte"
    shutil.copytree(REPOSITORY / "app" / "bitebyte", package)
    for edit in filter(None, (bug, bug.unguarded_by)):
        source = (package / edit.file).read_text()
        assert source.count(edit.sound) == 1, f"{edit.file} has changed: change the bug with it"
        (package / edit.file).write_text(source.replace(edit.sound, edit.planted))
    return folder
