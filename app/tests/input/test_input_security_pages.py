"""The security docs name only tests that exist, and list every requirement and log event."""

import re
from pathlib import Path

ROOT = Path(__file__).parents[3]

LEVEL_2 = {
    1: (2, 9, 11, 3, 2),
    2: (3, 3, 4, 1),
    3: (0, 2, 4, 6, 5, 0, 2),
    4: (3, 1, 2, 4),
    5: (1, 3, 2, 3),
    6: (3, 12, 4, 4, 5, 3, 0, 4),
    7: (3, 4, 2, 5, 2, 2),
    8: (2, 3, 1, 1),
    9: (3, 4),
    10: (2, 2, 4, 11, 5, 2, 3),
    11: (2, 3, 3, 4, 1, 1),
    12: (3, 2, 4),
    13: (1, 5, 2, 5),
    14: (2, 4, 3),
    15: (3, 3, 7),
    16: (1, 5, 4, 3, 3),
    17: (1, 4, 2),
}
"""For each chapter of ASVS 5.0.0: the number of level 1 and 2 requirements in each section.
These requirements come first in their section."""


def page(name: str) -> str:
    return (ROOT / "docs" / name).read_text(encoding="utf-8")


def test_every_test_that_the_asvs_checklist_names_exists() -> None:
    files = [*ROOT.glob("app/tests/**/test_*.py"), *ROOT.glob("e2e/suites/*/test_*.py")]
    defined = {test for file in files for test in re.findall(r"def (\w+)", file.read_text("utf-8"))}
    named = set(re.findall(r"`(test_\w+)`", page("reference/asvs.md")))
    assert named
    assert not named - defined


def test_asvs_checklist_lists_every_level_2_requirement_once() -> None:
    cells = " ".join(re.findall(r"^\| (\d[^|]*)", page("reference/asvs.md"), re.MULTILINE))
    listed = [
        (int(chapter), int(section), number)
        for chapter, section, first, last in re.findall(r"(\d+)\.(\d+)\.(\d+)(?:–(\d+))?", cells)
        for number in range(int(first), int(last or first) + 1)
    ]
    assert sorted(listed) == [
        (chapter, section, number + 1)
        for chapter, counts in LEVEL_2.items()
        for section, count in enumerate(counts, 1)
        for number in range(count)
    ]
    assert f"the {len(listed)} requirements" in page("reference/asvs.md")


def test_the_page_on_logs_lists_the_events_of_node_and_operator_and_no_others() -> None:
    naming = r'(?:log\.\w+\(\s*|\bevent(?:: str = |=|": ))"([a-z_]+)\.([a-z_]+)"'
    files = [*ROOT.glob("app/bitebyte/**/*.py"), *ROOT.glob("operator/bitebyte_operator/**/*.py")]
    logged = {event for file in files for event in re.findall(naming, file.read_text("utf-8"))}
    rows = re.findall(r"^\| `(\w+)\.` \|(.*)", page("operating/logs.md"), re.MULTILINE)
    assert {(area, fact) for area, facts in rows for fact in re.findall(r"\w+", facts)} == logged
