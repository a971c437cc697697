"""pytest's `--part NAME`: runs the tests of one part, and fails unless every one of them runs."""

from collections.abc import Generator
from pathlib import Path

import pytest

from bitebyte_tiers.declaration import DECLARATION, Part, Tiers, enclosing, load


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--part", help=f"run one part of {DECLARATION}")


def pytest_configure(config: pytest.Config) -> None:
    if name := config.getoption("part"):
        tiers = load(config.rootpath)
        config.pluginmanager.register(_Selection(tiers, tiers.parts[name]))


class _Selection:
    def __init__(self, tiers: Tiers, part: Part) -> None:
        self._tiers, self._part = tiers, part
        self._containers = {path for selector in part.tests for path in enclosing(selector)}

    def pytest_ignore_collect(self, collection_path: Path, config: pytest.Config) -> bool | None:
        """Files of other parts are not even imported."""
        path = collection_path.relative_to(config.rootpath).as_posix()
        return None if path in self._containers or self._tiers.part_of(path) is self._part else True

    @pytest.hookimpl(wrapper=True)
    def pytest_collection_modifyitems(self, items: list[pytest.Item]) -> Generator[None]:
        """In the order of the selectors, so that a part can start its longest files first."""
        found: dict[str | None, list[pytest.Item]] = {one: [] for one in self._part.tests}
        for item in items:
            found.get(self._tiers.selector_of(item.nodeid), []).append(item)
        for selector, selected in found.items():
            if not selected:
                raise pytest.UsageError(f"{DECLARATION}: {selector} selects no test")
        items[:] = [item for selected in found.values() for item in selected]
        return (yield)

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


def _fail_if_skipped(report: pytest.TestReport | pytest.CollectReport) -> None:
    if report.skipped:
        report.outcome = "failed"
        report.longrepr = f"A skipped test fails its tier: {report.longrepr}"
        # pytest leaves a report with this mark out of its exit code.
        vars(report).pop("wasxfail", None)
