"""Runs other programs. Every function raises Failure with a message for the user."""

import shlex
import shutil
import subprocess
import threading
import time
from collections.abc import Generator
from contextlib import contextmanager
from pathlib import Path
from typing import Final

from bitebyte_kubectl.kubectl import Failure

CHECKOUT: Final = Path(__file__).resolve().parents[2]
PROGRESS_INTERVAL_S: Final = 15


def require(*programs: str) -> None:
    """Checks that the programs are on PATH, and reports all missing ones together."""
    if missing := [program for program in programs if shutil.which(program) is None]:
        raise Failure(f"not found on PATH: {', '.join(missing)}")


def output(*command: str, stdin: str | None = None) -> str:
    """Runs the command and returns its standard output. Standard error is shown only on failure."""
    done = subprocess.run(
        command, cwd=CHECKOUT, input=stdin, capture_output=True, text=True, check=False
    )
    if done.returncode:
        reason = done.stderr.strip().removeprefix("Error: ")
        raise Failure(f"{shlex.join(command[:3])} failed: {reason}")
    return done.stdout


def run(*command: str) -> None:
    """Runs a slow command, showing it and its output."""
    print(f"  $ {shlex.join(command)}", flush=True)
    if code := subprocess.run(command, cwd=CHECKOUT, check=False).returncode:
        raise Failure(f"{command[0]} failed with exit code {code}; its output is above")


@contextmanager
def progress(activity: str) -> Generator[None]:
    """Prints the elapsed time while a silent command runs."""
    done, started_s = threading.Event(), time.monotonic()

    def report() -> None:
        while not done.wait(PROGRESS_INTERVAL_S):
            print(f"  Still working ({time.monotonic() - started_s:.0f} s) ...", flush=True)

    print(f"  {activity} ...", flush=True)
    threading.Thread(target=report, daemon=True).start()
    try:
        yield
    finally:
        done.set()
