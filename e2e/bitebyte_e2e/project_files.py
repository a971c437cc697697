"""Lists a checkout's files without git, because `make test` also runs in a source archive."""

import os
from collections.abc import Iterator
from pathlib import Path

from pathspec import GitIgnoreSpec


def project_files(root: Path) -> Iterator[Path]:
    """Yields every file that the top-level `.gitignore` does not exclude, relative to `root`."""
    ignored = GitIgnoreSpec.from_lines([".git", *(root / ".gitignore").read_text().splitlines()])
    for parent, folders, files in os.walk(root):
        here = Path(parent).relative_to(root)
        folders[:] = sorted(name for name in folders if not ignored.match_file(f"{here / name}/"))
        for name in sorted(files):
            if not ignored.match_file(here / name) and (root / here / name).is_file():
                yield here / name
