"""Asks the probe of a node what it has counted."""

import os
import signal
import statistics
from collections import Counter
from collections.abc import Iterable
from itertools import pairwise
from pathlib import Path
from typing import Final

import msgspec

from bench.load import LoadFailed
from bench.probe.inside import FILE_NAME, Block
from bench.stacks import TAKEN_OUT, shares_of
from bitebyte_e2e.node_process import NodeProcess
from bitebyte_e2e.waiting import wait_until

PROBED: Final = Path(__file__).parent
"""As the program of a cluster: this checkout, with a probe in each node."""


def read_probe(node: NodeProcess) -> list[Block]:
    """Since it was last read."""
    path = node.spec.data_dir / FILE_NAME
    path.unlink(missing_ok=True)
    os.kill(node.pid, signal.SIGUSR1)
    wait_until(lambda: path.exists() or None, what=f"{path}", timeout_s=10)
    return msgspec.json.decode(path.read_bytes(), type=list[Block])


def samples_of(blocks: Iterable[Block], *, is_lacking: bool) -> Counter[str]:
    """Of the blocks of one kind."""
    return sum((Counter(b.stacks) for b in blocks if b.is_lacking == is_lacking), Counter[str]())


def count_both_ways(nodes: list[list[Block]]) -> dict[str, float]:
    """The share of the parts TAKEN_OUT, 0 to 1. Raises LoadFailed if there are too few blocks.

    What stands in for the parts costs something, too: its samples are added to what was saved.
    """
    pairs = [
        sorted(pair, key=lambda block: block.is_lacking)
        for blocks in nodes
        for pair in pairwise(blocks)
    ]
    if len(pairs) < 2:
        raise LoadFailed("too few blocks to take the parts out: raise --probe-seconds")
    blocks = [block for node in nodes for block in node]
    whole, stand_ins = (
        sum(map(shares_of(samples_of(blocks, is_lacking=kind)).__getitem__, TAKEN_OUT))
        for kind in (False, True)
    )
    whole_us = statistics.mean(full.entry_us for full, _ in pairs)
    saved = [(full.entry_us - less.entry_us * (1 - stand_ins)) / whole_us for full, less in pairs]
    return {
        "sampled": whole,
        "taken out": statistics.mean(saved),
        # Each block is in two pairs.
        "its standard error": statistics.stdev(saved) / (len(saved) / 2) ** 0.5,
    }
