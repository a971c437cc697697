"""Asks the probe of a node what it has counted."""

import os
import signal
import statistics
from itertools import pairwise
from pathlib import Path
from typing import Final

import msgspec

from bench.load import LoadFailed
from bench.probe.inside import BLOCK_ENTRIES, FILE_NAME
from bench.stacks import TAKEN_OUT
from bitebyte_e2e.node_process import NodeProcess
from bitebyte_e2e.waiting import wait_until

PROBED: Final = Path(__file__).parent
"""As the program of a cluster: this checkout, with a probe in each node."""

ORDERS_MIN: Final = BLOCK_ENTRIES * (len(TAKEN_OUT) + 3)
"""A whole block of each kind, the two that are cut, and one to spare."""


class Probed(msgspec.Struct, frozen=True):
    """What one node has counted."""

    stacks: dict[str, int]
    blocks: list[tuple[int, float]]
    """How many parts each lacked, and its µs an entry."""


def read_probe(node: NodeProcess) -> Probed:
    """Since it was last read."""
    path = node.spec.data_dir / FILE_NAME
    path.unlink(missing_ok=True)
    os.kill(node.pid, signal.SIGUSR1)
    wait_until(lambda: path.exists() or None, what=f"{path}", timeout_s=10)
    return msgspec.json.decode(path.read_bytes(), type=Probed)


def shares_saved(nodes: list[Probed]) -> dict[str, float]:
    """What taking each part out has saved, 0 to 1. Raises LoadFailed if one never was."""
    blocks = [block for node in nodes for block in node.blocks]
    steps = [[us for out, us in blocks if out == count] for count in range(len(TAKEN_OUT) + 1)]
    if not all(steps):
        raise LoadFailed("too few orders to take each part out: raise --probe-seconds")
    used_us = list(map(statistics.mean, steps))
    saved = ((before - after) / used_us[0] for before, after in pairwise(used_us))
    return dict(zip(TAKEN_OUT, saved, strict=True))
