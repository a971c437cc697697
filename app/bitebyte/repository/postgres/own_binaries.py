"""Lets the user choose a PostgreSQL installation instead of the bundled one."""

import os
import re
import subprocess
from pathlib import Path
from typing import Final

from bitebyte.repository.errors import EmbeddedPostgresError
from bitebyte.repository.postgres.settings import MAJOR_VERSION

BIN_DIR_VARIABLE: Final = "BITEBYTE_POSTGRES_BIN_DIR"
"""Like PATH, it describes the machine: it applies to every command that starts a server."""

PROGRAMS: Final = ("postgres", "initdb", "pg_controldata")
_VERSION_TIMEOUT_S: Final = 60.0
_OUTPUT_CHARACTERS_MAX: Final = 300


def find_own_bin_dir() -> Path | None:
    """Returns the configured directory, or None if unset. Raises EmbeddedPostgresError if it is
    unusable, because a user who opted out of the bundled server must not get it as a fallback."""
    named = os.environ.get(BIN_DIR_VARIABLE)
    if not named:
        return None
    if (problem := _find_problem(Path(named))) is not None:
        raise EmbeddedPostgresError(
            f"{BIN_DIR_VARIABLE} is {named}, {problem}: set it to the bin directory of a PostgreSQL"
            f" {MAJOR_VERSION} server, such as /usr/lib/postgresql/{MAJOR_VERSION}/bin, or unset it"
            " to use the bundled server"
        )
    return Path(named)


def _find_problem(bin_dir: Path) -> str | None:
    if not bin_dir.is_absolute():
        return "which is not an absolute path"
    if not os.path.isdir(bin_dir):
        return "which is not an accessible directory"
    if missing := [name for name in PROGRAMS if not os.access(bin_dir / name, os.X_OK)]:
        return f"which has no executable {' or '.join(missing)}"
    output = _version_output(bin_dir / "postgres")
    if (version := re.search(r"\(PostgreSQL\) ((\d+)\S*)", output)) is None:
        # `bitebyte doctor` splits the message into cause and remedy at its first colon.
        excerpt = " ".join(output.split()).replace(": ", ", ")[:_OUTPUT_CHARACTERS_MAX]
        return f"where `postgres --version` fails ({excerpt or 'no output'})"
    return None if version[2] == MAJOR_VERSION else f"which has PostgreSQL {version[1]}"


def _version_output(postgres: Path) -> str:
    try:
        done = subprocess.run(
            [postgres, "--version"], check=False, capture_output=True, timeout=_VERSION_TIMEOUT_S
        )
    except (OSError, subprocess.TimeoutExpired) as error:
        return str(error)
    return (done.stdout + done.stderr).decode(errors="replace")
