"""`python -m bitebyte_releases NUMBER` records a release's public interfaces and stored data.
`level-NUMBER` records only the data, for a format that has not been released yet."""

import asyncio
import lzma
import re
import subprocess
import sys
from pathlib import Path

from bitebyte_releases.programs import RELEASES, REPOSITORY, keep, today
from bitebyte_releases.sample import keep_sample

SOURCES = ("app/bitebyte", "web", "pyproject.toml", "README.md", "LICENSE")
"""The paths that `pip install` needs."""
OPERATOR_SOURCES = ("operator/bitebyte_operator", "operator/bitebyte_kubectl")


def keep_program(folder: Path) -> None:
    """Archives the committed sources, because a shallow clone cannot get them from Git history."""
    for archive, paths in (("program.tar.xz", SOURCES), ("operator.tar.xz", OPERATOR_SOURCES)):
        command = ["git", "archive", "--format=tar", "HEAD", *paths]
        sources = subprocess.check_output(command, cwd=REPOSITORY)
        (folder / archive).write_bytes(lzma.compress(sources, preset=9))


def main() -> None:
    """Records a release, unless its folder already exists."""
    if len(sys.argv) != 2 or not re.fullmatch(r"(level-)?\d+", sys.argv[1]):
        sys.exit("usage: python -m bitebyte_releases NUMBER | level-NUMBER")
    folder = RELEASES / sys.argv[1]
    if folder.exists():
        sys.exit(f"{folder} is there already. What a release promised is never written anew.")
    commit = subprocess.check_output(["git", "rev-parse", "HEAD"], cwd=REPOSITORY, text=True)
    folder.mkdir()
    (folder / "commit").write_text(commit)
    if folder.name.isdigit():
        keep_program(folder)
        keep(today(), folder)
    asyncio.run(keep_sample(folder))


main()
