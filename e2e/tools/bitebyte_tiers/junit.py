"""Summarises a JUnit report in a few lines, for the end of a log that is too long to read."""

from collections import defaultdict
from pathlib import Path
from typing import Final
from xml.etree import ElementTree

CAUSES_MAX: Final = 10
MESSAGE_LENGTH_MAX: Final = 300
SLOWEST_FILES_MAX: Final = 5


def _cases(report: Path) -> list[tuple[str, ElementTree.Element]]:
    """Each test case, with the name of its file."""
    try:
        cases = ElementTree.parse(report).iter("testcase")
    except (OSError, ElementTree.ParseError):
        return []  # A shell command writes no report, nor does a pytest that was killed.
    return [(Path(_file_of(case)).name, case) for case in cases]


def _file_of(case: ElementTree.Element) -> str:
    """Vitest gives the path. pytest gives the dotted module, followed by any class, and gives it
    as the name if the file failed to import."""
    classname = case.get("classname") or case.get("name", "")
    if "/" in classname:
        return classname
    return "/".join(part for part in classname.split(".") if not part[:1].isupper()) + ".py"


def _failures_of(case: ElementTree.Element) -> list[ElementTree.Element]:
    return [*case.iter("failure"), *case.iter("error")]


def _selector_of(case: ElementTree.Element) -> str:
    """The test's pytest node id. For a site test, or a file that failed to import, its file."""
    file, classname = _file_of(case), case.get("classname", "")
    if not file.endswith(".py") or not classname:
        return file
    classes = [part for part in classname.split(".") if part[:1].isupper()]
    return "::".join([file, *classes, case.get("name", "")])


def failed_tests(report: Path) -> list[str]:
    """Selectors for the first failed tests, as arguments for the program that ran them."""
    failed = (_selector_of(case) for _, case in _cases(report) if _failures_of(case))
    return list(dict.fromkeys(failed))[:CAUSES_MAX]


def failure_lines(report: Path) -> list[str]:
    """One line per error message in a JUnit report: a broken fixture fails many tests alike."""
    tests_by_message = defaultdict[str, list[str]](list)
    for module, case in _cases(report):
        for failure in _failures_of(case):
            message = " ".join(failure.get("message", "").split())[:MESSAGE_LENGTH_MAX]
            tests_by_message[message].append(f"{module}::{case.get('name')}")
    lines = [
        f"{first} and {len(others)} more: {message}" if others else f"{first}: {message}"
        for message, (first, *others) in tests_by_message.items()
    ]
    if len(lines) > CAUSES_MAX:
        lines[CAUSES_MAX:] = [f"{len(lines) - CAUSES_MAX} more in {report}"]
    return lines


def cost_lines(report: Path) -> list[str]:
    """The slowest files, with their fixtures. Times add up over workers, so the share of a file
    is of the part's test time and not of its duration."""
    seconds = defaultdict[str, float](float)
    for module, case in _cases(report):
        seconds[module] += float(case.get("time", 0))
    total_s = sum(seconds.values())
    if not total_s:
        return []
    slowest = sorted(seconds, key=seconds.__getitem__, reverse=True)[:SLOWEST_FILES_MAX]
    return [
        f"{seconds[module]:4.0f} s {seconds[module] / total_s:4.0%}  {module}" for module in slowest
    ]
