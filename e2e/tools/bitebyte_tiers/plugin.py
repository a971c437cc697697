"""pytest's `--part NAME`: runs the tests of one part, and fails unless every one of them runs."""

import math
from collections.abc import Generator
from pathlib import Path

import pytest

from bitebyte_tiers.declaration import DECLARATION, Part, TierError, Tiers, load


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--part", help=f"run one part of {DECLARATION}")


def pytest_configure(config: pytest.Config) -> None:
    if name := config.getoption("part"):
        try:
            tiers = load(config.rootpath)
            config.pluginmanager.register(_Selection(tiers, tiers.parts[name], config.rootpath))
        except TierError as error:
            raise pytest.UsageError(error) from error


class _Selection:
    def __init__(self, tiers: Tiers, part: Part, root: Path) -> None:
        self._tiers, self._part, self._root = tiers, part, root
        self._files = {
            root / file: names for file, names in tiers.test_files().items() if part.name in names
        }
        self._folders = {folder for file in self._files for folder in file.parents}

    def pytest_ignore_collect(self, collection_path: Path) -> bool | None:
        """Skips the files of other parts without importing them."""
        return None if collection_path in self._files or collection_path in self._folders else True

    @pytest.hookimpl(wrapper=True)
    def pytest_collection_modifyitems(
        self, session: pytest.Session, items: list[pytest.Item]
    ) -> Generator[None]:
        """Keeps this part's tests, sorted by their markers' `order` and then by folder."""
        _check_cases(items)
        positions = {item: at for item in items if (at := self._position(item)) is not None}
        empty = sorted(self._files.keys() - {item.path for item in positions})
        if empty and not session.testsfailed:  # A failed import has its own, better message.
            raise pytest.UsageError(f"part {self._part.name} selects no test of {empty[0]}")
        items[:] = sorted(positions, key=positions.__getitem__)
        return (yield)

    def _position(self, item: pytest.Item) -> tuple[float, float] | None:
        """Returns the test's sort key, or None if it belongs to another part."""
        folder = self._tiers.folder_of(item.path.relative_to(self._root))
        marker = _deciding_marker(item)
        name = marker.args[0] if marker else self._tiers.part_by_folder.get(folder)
        if name not in self._files[item.path]:
            raise pytest.UsageError(
                f"{item.nodeid} would run in no part: give its file a part, and write each"
                " marker as pytest.mark.part with the name in quotes"
            )
        if name != self._part.name:
            return None
        order = marker.kwargs.get("order", math.inf) if marker else math.inf
        folders = self._part.folders
        return order, folders.index(folder) if folder in folders else math.inf

    def pytest_deselected(self, items: list[pytest.Item]) -> None:
        if items:
            raise pytest.UsageError(f"part {self._part.name} runs whole; use pytest to pick tests")

    @pytest.hookimpl(wrapper=True, tryfirst=True)
    def pytest_runtest_makereport(self) -> Generator[None, pytest.TestReport, pytest.TestReport]:
        report = yield
        _fail_if_skipped(report)
        return report

    @pytest.hookimpl(wrapper=True)
    def pytest_make_collect_report(
        self,
    ) -> Generator[None, pytest.CollectReport, pytest.CollectReport]:
        report = yield
        _fail_if_skipped(report)
        return report


def _case_id(item: pytest.Item) -> str:
    """Returns the text between the brackets of a parametrized test's name."""
    return item.name.partition("[")[2].removesuffix("]")


def _deciding_marker(item: pytest.Item) -> pytest.Mark | None:
    """Returns the most specific `part` marker: that of the case, else the function, else the
    file."""
    for node in item.iter_parents():
        markers = [marker for marker in node.own_markers if marker.name == "part"]
        for_case = [one for one in markers if _case_id(item) in one.kwargs.get("cases", ())]
        found = for_case or [one for one in markers if "cases" not in one.kwargs]
        if len(found) > 1:
            first, second = (one.args[0] for one in found[:2])
            raise pytest.UsageError(f"{item.nodeid} is in both {first} and {second}")
        if found:
            return found[0]
    return None


def _check_cases(items: list[pytest.Item]) -> None:
    """Fails if a marker names a case that its test does not have."""
    collected = {item.nodeid for item in items}
    for item in items:
        for marker in item.iter_markers("part"):
            for case in marker.kwargs.get("cases", ()):
                if (node_id := f"{item.nodeid.partition('[')[0]}[{case}]") not in collected:
                    raise pytest.UsageError(f"the marker for {node_id} selects no test")


def _fail_if_skipped(report: pytest.TestReport | pytest.CollectReport) -> None:
    if report.skipped:
        report.outcome = "failed"
        report.longrepr = f"A skipped test fails its tier: {report.longrepr}"
        # pytest leaves a report with this mark out of its exit code.
        vars(report).pop("wasxfail", None)
