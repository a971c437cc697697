import os
import subprocess
import threading
import time
from collections.abc import Callable, Mapping
from pathlib import Path

from bitebyte_e2e.waiting import DEADLINE_S

POLL_PAUSE_S = 0.1


_SYSTEM_FOLDERS = "/usr/sbin:/sbin"
"""The folders in which Debian installs tools such as iptables. Not every PATH includes them."""


class ClusterError(Exception):
    """A cluster operation failed. The message says what is wrong and where to look."""


def run(
    *command: str | Path,
    stdin: str | None = None,
    env: Mapping[str, str] | None = None,
    cwd: Path | None = None,
    timeout_s: float = 600.0,
) -> str:
    """Returns the command's stdout. Raises ClusterError if the command fails or times out."""
    words = [str(word) for word in command]
    try:
        done = subprocess.run(
            words,
            input=stdin,
            capture_output=True,
            text=True,
            check=False,
            env=_environment(env or {}),
            cwd=cwd,
            timeout=timeout_s,
        )
    except FileNotFoundError:
        raise ClusterError(f"{words[0]} is not installed") from None
    except subprocess.TimeoutExpired:
        raise ClusterError(f"{words[0]} did not end within {timeout_s:g} s: {words}") from None
    if done.returncode != 0:
        told = (done.stderr or done.stdout).strip()[-2000:]
        raise ClusterError(f"{' '.join(words[:6])}: exit {done.returncode}: {told}")
    return done.stdout


def _environment(more: Mapping[str, str]) -> dict[str, str]:
    return {**os.environ, "PATH": f"{os.environ.get('PATH', '')}:{_SYSTEM_FOLDERS}", **more}


def succeeds(*command: str | Path) -> bool:
    """Returns whether the command exits with status 0. Its output is discarded."""
    words = [str(word) for word in command]
    done = subprocess.run(
        words, check=False, capture_output=True, timeout=DEADLINE_S, env=_environment({})
    )
    return done.returncode == 0


def wait_for(condition: Callable[[], bool], *, what: str) -> None:
    """Polls until `condition` is true. On timeout, raises a ClusterError that includes `what`."""
    deadline = time.monotonic() + DEADLINE_S
    while not condition():
        if time.monotonic() > deadline:
            raise ClusterError(f"after {DEADLINE_S:g} s still not: {what}")
        threading.Event().wait(POLL_PAUSE_S)
