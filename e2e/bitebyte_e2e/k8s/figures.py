"""Measurements of the Kubernetes scenarios: one line of JSON for each test, below build/."""

import json
import time
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from bitebyte_e2e.k8s.steps import report_observation


class Figures:
    """Appends the figures of all tests, workers and parts to one file."""

    def __init__(self, path: Path) -> None:
        self._path = path

    def record(self, test: str, **figures: Any) -> None:
        """Prints a test's figures and keeps them. Names end in their unit."""
        line = json.dumps({"test": test, "at": time.strftime("%FT%T%z")} | figures)
        with self._path.open("a") as file:
            file.write(line + "\n")
        report_observation(
            f"measured: {', '.join(f'{name} = {value}' for name, value in figures.items())}"
        )


def check_time(what: str, measured_s: float, limit_s: float) -> None:
    """Fails if it took longer than promised. For the full tier only: it needs an idle machine."""
    assert measured_s <= limit_s, f"{what}: {measured_s:.3f} s, at most {limit_s:g} s are promised"


def percentile(values: Sequence[float], percent: float) -> float:
    """By the nearest rank: always a value that was measured."""
    assert values, "nothing was measured"
    ordered = sorted(values)
    rank = max(1, -(-len(ordered) * percent // 100))
    return ordered[int(rank) - 1]
