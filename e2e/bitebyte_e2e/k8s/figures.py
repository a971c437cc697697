"""Records the Kubernetes tests' measurements under build/, as one line of JSON per test."""

import json
import time
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from bitebyte_e2e.k8s.steps import report_observation


class Figures:
    """Appends the measurements of all tests, workers and parts to one file."""

    def __init__(self, path: Path) -> None:
        self._path = path

    def record(self, test: str, **figures: Any) -> None:
        """Prints and saves a test's measurements. Each name ends in its unit."""
        line = json.dumps({"test": test, "at": time.strftime("%FT%T%z")} | figures)
        with self._path.open("a") as file:
            file.write(line + "\n")
        report_observation(
            f"measured: {', '.join(f'{name} = {value}' for name, value in figures.items())}"
        )


def check_time(what: str, measured_s: float, limit_s: float) -> None:
    """Fails if a duration exceeds its limit. Use it only in the full tier, which has an idle
    machine."""
    assert measured_s <= limit_s, f"{what}: {measured_s:.3f} s, at most {limit_s:g} s are promised"


def percentile(values: Sequence[float], percent: float) -> float:
    """Returns the nearest-rank percentile, which is always one of the measured values."""
    assert values, "nothing was measured"
    ordered = sorted(values)
    rank = max(1, -(-len(ordered) * percent // 100))
    return ordered[int(rank) - 1]
