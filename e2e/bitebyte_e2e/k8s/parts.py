"""`make e2e-full`: all scenarios, or those that are named, and a record of when each last passed.

A part is a file of `e2e/suites/kubernetes`, without `test_k8s_`, or one of the suites beside it.
The one that passed longest ago comes first, so a run that is interrupted goes on where it was.
"""

import datetime
import re
import sys
from collections import Counter, defaultdict
from pathlib import Path
from typing import Final

import pytest

from bitebyte_e2e.walkthrough import REPOSITORY

RECORD: Final = REPOSITORY / "e2e" / "suites" / "kubernetes" / "README.md"
SUITES: Final = ("apiserver", "charts", "ingress")
HEAD: Final = "| part | last passed, UTC | minutes |\n|---|---|---|\n"


def all_parts() -> dict[str, Path]:
    """By name."""
    files = sorted(RECORD.parent.glob("test_k8s_*.py"))
    scenarios = {file.stem.removeprefix("test_k8s_"): file for file in files}
    return {name: REPOSITORY / "e2e" / "suites" / name for name in SUITES} | scenarios


def last_passed(record: Path) -> dict[str, str]:
    """The rest of the row of each part that has ever passed."""
    return dict(re.findall(r"^\| `(\w+)` \| (\d.*) \|$", record.read_text(), re.MULTILINE))


class Recorder:
    """A plugin of pytest that writes a part down as soon as all its tests have passed."""

    def __init__(self, parts: dict[str, Path], record: Path) -> None:
        self._parts, self._record = parts, record
        self._part_of: dict[str, str] = {}
        self._phases_left = Counter[str]()
        self._taken_s = defaultdict[str, float](float)

    def pytest_itemcollected(self, item: pytest.Item) -> None:
        """Also of one that is deselected later: its part has then not passed."""
        name = next(one for one, path in self._parts.items() if item.path.is_relative_to(path))
        self._part_of[item.nodeid] = name
        self._phases_left[name] += len(("setup", "call", "teardown"))

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        name = self._part_of[report.nodeid]
        self._taken_s[name] += report.duration
        self._phases_left[name] -= report.passed
        if self._phases_left[name] == 0:
            now = datetime.datetime.fromtimestamp(report.stop, datetime.UTC)
            row = f"{now:%Y-%m-%d %H:%M} | {self._taken_s[name] / 60:.1f}"
            known = last_passed(self._record) | {name: row}
            rows = (f"| `{one}` | {known.get(one, 'not on record |')} |\n" for one in self._parts)
            before = self._record.read_text().partition(HEAD)[0]
            self._record.write_text(before + HEAD + "".join(rows))


def main(names: list[str]) -> int:
    """The exit code."""
    parts, known = all_parts(), last_passed(RECORD)
    unknown = [name for name in names if name not in parts]
    if unknown:
        sys.stderr.write(f"PARTS: there is no {unknown[0]}; there are {' '.join(parts)}\n")
        return 2
    chosen = names or sorted(parts, key=lambda name: known.get(name, ""))
    return pytest.main(
        ["-s", *(str(parts[name]) for name in chosen)], plugins=[Recorder(parts, RECORD)]
    )


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
