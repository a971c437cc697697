"""Samples of a node's stack (py-spy), and which part of an order's way each belongs to."""

import subprocess
import sys
from collections import Counter
from pathlib import Path
from typing import Final

from bench.load import LoadFailed

SAMPLES_PER_S: Final = 199
"""A prime, so that it keeps step with no timer of the node."""

LOOP: Final = "event loop and sockets"
PARTS: Final = {
    "state hash": ("next_state_hash ",),
    "rules of the bar": ("domain/apply.py",),
    "writing the state": ("_flush ", "state_store.py"),
    "applying, besides": ("node/applier.py",),
    "writing the log": ("log_store.py", "log_writer.py"),
    "Raft and links": ("node/loop.py", "bitebyte/transport/"),
    "building and proposing": ("bitebyte/service/",),
    "HTTP": ("bitebyte/api/", "uvicorn/protocols/"),
}
"""A sample counts for the first part that is named anywhere in its stack, or else for LOOP."""


def begin_sampling(pid: int, path: Path, duration_s: int) -> subprocess.Popen[str]:
    """Writes folded stacks to `path`, as flame graphs read them. The node is not stopped for it."""
    command = [str(Path(sys.executable).with_name("py-spy")), "record", "--nonblocking"]
    command += [f"--pid={pid}", f"--duration={duration_s}", f"--rate={SAMPLES_PER_S}"]
    command += ["--format=raw", f"--output={path}"]
    return subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True)


def end_sampling(sampler: subprocess.Popen[str]) -> None:
    """Raises LoadFailed with what py-spy says, which is mostly that it needs root."""
    _, said = sampler.communicate(timeout=60)
    if sampler.returncode:
        raise LoadFailed(f"py-spy: {said.strip()}")


def shares_of(folded: str) -> dict[str, float]:
    """Of each part, 0 to 1."""
    counts = Counter[str]()
    for line in folded.splitlines():
        stack, _, count = line.rpartition(" ")
        named = (part for part, marks in PARTS.items() if any(mark in stack for mark in marks))
        counts[next(named, LOOP)] += int(count)
    return {part: counts[part] / counts.total() for part in (*PARTS, LOOP)}
