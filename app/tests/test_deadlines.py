"""No test of the quick or integration tier has a timeout that a slow machine could reach."""

import re
from collections.abc import Iterator
from pathlib import Path

import pytest

from bitebyte_e2e.project_files import project_files
from bitebyte_tiers.declaration import Tiers, load

ROOT = Path(__file__).resolve().parents[2]
HARNESS = ("e2e/bitebyte_e2e/", "e2e/tools/bitebyte_releases/")
UNTIMED = ("app/tests/raft/", "app/tests/simulation/test_simulation_loop.py")
"""These tests run in simulated time, so their timeouts are not checked."""

VALUE = r"(?P<value>\d[\d_.]*|[A-Z_]{4,}\b)"
PYTHON_TIMEOUTS = [
    re.compile(pattern)
    for pattern in (
        rf"timeout(?<![\w?&-]timeout)(?:_s)?(?:=|: float = ){VALUE}(?=[,)\n])",
        rf"timeout\({VALUE}\)",
        rf"\.(?:wait|join|result)\({VALUE}\)(?!:)",  # With a colon, the wait paces a loop.
        rf"wait_for\(\s*.+,\s+{VALUE},?\s*\)",
    )
]
SITE_TIMEOUT = re.compile(r"[tT]imeout: \d|vi\.wait(?:For|Until)\(|^}, [\d_]+\);", re.MULTILINE)


def own_timeouts(source: str) -> Iterator[str]:
    """Finds timeouts that are a number, or a numeric constant without a docstring."""
    for pattern in PYTHON_TIMEOUTS:
        for found in pattern.finditer(source):
            value = found["value"]
            if value[0].isdigit():
                is_own = float(value) > 0
            else:
                is_own = re.search(rf'^{value}\b.* = [\d_.]+\n(?!""")', source, re.MULTILINE)
            if is_own:
                yield found[0]


def is_checked(name: str, tiers: Tiers) -> bool:
    """Whether the quick or integration tier runs code from this Python file."""
    if name.startswith(UNTIMED) or Path(name).name.startswith(("measure_", "test_deadlines")):
        return False
    parts = (tiers.parts[part] for part in tiers.parts_of(Path(name)))
    return name.startswith(HARNESS) or any(part.tier != "full" for part in parts)


def test_every_wait_uses_the_shared_deadline() -> None:
    tiers = load(ROOT)
    found: list[str] = []
    for path in project_files(ROOT):
        if path.suffix == ".py" and is_checked(path.as_posix(), tiers):
            found += (f"{path}: {one}" for one in own_timeouts((ROOT / path).read_text()))
        elif path.name.endswith((".test.ts", ".test.tsx")):
            found += (f"{path}: {one}" for one in SITE_TIMEOUT.findall((ROOT / path).read_text()))
    advice = 'use DEADLINE_S, or see "Writing a test" in docs/internals/testing.md'
    assert not found, "\n".join([advice, *found])


@pytest.mark.parametrize(
    ("source", "is_found"),
    [
        ("httpx.get(url, timeout=15)", True),
        ("def wait(timeout_s: float = 2.0): ...", True),
        ("@pytest.mark.timeout(30)", True),
        ("process.wait(10)", True),
        ("asyncio.wait_for(event.wait(), 5)", True),
        ("WAIT_S = 20\nasyncio.timeout(WAIT_S)", True),
        ('POLL_S = 0.1\n"""The reason."""\nasyncio.timeout(POLL_S)', False),
        ("asyncio.timeout(DEADLINE_S)", False),
        ("waiters.wait(index, timeout_s=0)", False),
    ],
)
def test_timeout_check_detects_each_form_of_hard_coded_timeout(source: str, is_found: bool) -> None:
    assert any(own_timeouts(source)) == is_found
