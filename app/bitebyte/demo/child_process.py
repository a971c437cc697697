"""Runs a node or Prometheus as a child process, with its output in a log of bounded size."""

import asyncio
import contextlib
import os
import shutil
import sys
from collections.abc import AsyncGenerator, Sequence
from pathlib import Path

from bitebyte.demo.plan import node_environment

STOP_DEADLINE_S = 20.0
"""The grace period before SIGKILL. A node hands over and stops its PostgreSQL in far less time."""
LOG_BYTES_MAX = 30 * 1024 * 1024
"""A larger log is rotated. With the one before it, a process's logs take about twice as much."""


@contextlib.asynccontextmanager
async def running(
    command: Sequence[str], log_path: Path
) -> AsyncGenerator[asyncio.subprocess.Process]:
    """Starts the command, and stops it when the context ends. Raises OSError."""
    # Without a parent-death signal, `kill -9` on the demo would leave its ports taken.
    if sys.platform == "linux" and (setpriv := shutil.which("setpriv")):
        command = (setpriv, "--pdeathsig", "TERM", "--", *command)
    log_path.parent.mkdir(parents=True, exist_ok=True)
    rotate_log(log_path)
    with log_path.open("ab") as log:
        process = await asyncio.create_subprocess_exec(
            *command,
            stdin=asyncio.subprocess.DEVNULL,
            stdout=log,
            stderr=log,
            env=node_environment(os.environ),
            # Keep Ctrl-C from reaching the process, so that the demo can stop it cleanly.
            start_new_session=True,
        )
    try:
        yield process
    finally:
        if process.returncode is None:
            process.terminate()
        try:
            await asyncio.wait_for(process.wait(), STOP_DEADLINE_S)
        except TimeoutError:
            process.kill()
            await process.wait()


def rotate_log(log_path: Path, *, bytes_max: int = LOG_BYTES_MAX) -> None:
    """Rotates the log to `NAME.1` if it exceeds `bytes_max`.

    Copies and truncates instead of renaming, because a running node keeps the file open in append
    mode. Lines written between the two steps are lost. If there is no space for the copy, the log
    is truncated anyway, since the size limit matters more.
    """
    with contextlib.suppress(FileNotFoundError):
        if log_path.stat().st_size <= bytes_max:
            return
        copy_path = log_path.with_name(f"{log_path.name}.1")
        try:
            shutil.copyfile(log_path, copy_path)
        except OSError:
            copy_path.unlink(missing_ok=True)
        os.truncate(log_path, 0)


def last_lines(log_path: Path, *, lines_max: int = 12) -> str:
    """Returns the tail of a log for an error message. Raises OSError."""
    return "\n".join(log_path.read_text(errors="replace").splitlines()[-lines_max:])
