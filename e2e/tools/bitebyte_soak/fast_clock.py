"""Advances the nodes' wall clock. Their monotonic clocks and their databases' clocks are
unaffected, so elections and timeouts behave normally."""

import dataclasses
import time
from pathlib import Path

from bitebyte_e2e.nodes.node_process import NodeSpec
from bitebyte_nemesis.machine import make_dials
from bitebyte_nemesis.prerequisites import compile_bad_hardware


class FastClock:
    """A wall clock shared by all nodes, with files in `folder`. Raises ClusterError if there is
    no C compiler."""

    def __init__(self, folder: Path) -> None:
        self._dials = make_dials(folder / "dials")
        self.launcher = (
            *("env", f"LD_PRELOAD={compile_bad_hardware(folder)}"),
            *(f"NEMESIS_DIALS={folder / 'dials'}", "NEMESIS_SPARES_CHILDREN=1"),
        )
        self._began_s: float | None = None

    def place(self, spec: NodeSpec) -> NodeSpec:
        """Returns the node's spec, changed to use this clock."""
        return dataclasses.replace(spec, launcher=self.launcher)

    def set_time(self, passed_s: float) -> None:
        """Sets the clock to `passed_s` seconds after the first call, but never moves it back."""
        self._began_s = self._began_s or time.monotonic()
        ahead_ns = int(1e9 * (self._began_s + passed_s - time.monotonic()))
        self._dials.wall_ahead_ns = max(self._dials.wall_ahead_ns, ahead_ns)
