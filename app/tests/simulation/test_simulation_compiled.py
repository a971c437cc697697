"""Compiled code under all faults, beside the Python that it stands for."""

import os
import subprocess
import sys
from pathlib import Path

DIGESTS = """
from bitebyte.raft import core
from bitebyte_simulation.expansion import RunOptions
from bitebyte_simulation.run import run_seed

print(core.__file__.rpartition(".")[2])
for world, seeds in (("wide", 8), ("mixed", 60)):
    for seed in range(seeds):
        outcome = run_seed(seed, RunOptions(world=world))
        print(world, seed, outcome.step_count, outcome.digest, outcome.violation)
"""


def test_the_compiled_core_takes_the_very_steps_of_its_source() -> None:
    required = Path(__file__).parents[2] / "compiled" / "required"
    source, compiled = (
        subprocess.check_output(
            [sys.executable, "-c", DIGESTS], env=os.environ | {"PYTHONPATH": path}, text=True
        ).splitlines()
        for path in ("", str(required))
    )
    assert (source[0], compiled[0]) == ("py", "so")
    assert compiled[1:] == source[1:]
    assert all(line.endswith(" None") for line in compiled[1:])
