"""Every alert has a runbook, and every runbook has commands that an operator can run."""

import re
from pathlib import Path

import pytest

from bitebyte_e2e.k8s import runbooks
from bitebyte_e2e.manual.walkthrough import blocks, commands
from bitebyte_monitoring.alerts import ALERTS
from bitebyte_monitoring.boards import BOARDS
from bitebyte_monitoring.files import REPOSITORY

FOLDER = REPOSITORY / "docs" / "runbooks"
PAGES = sorted(path for path in FOLDER.glob("*.md") if path.name != "README.md")
SECTIONS = ["Meaning", "Impact", "Diagnosis", "Mitigation", "Verify"]
FROM_LABELS = {"NAMESPACE", "CLUSTER", "POD"}

by_page = pytest.mark.parametrize("page", PAGES, ids=lambda page: page.stem)


def test_every_alert_has_a_runbook_and_every_runbook_an_alert() -> None:
    assert {page.stem for page in PAGES} == {alert.name for alert in ALERTS}


@by_page
def test_runbook_has_all_five_sections(page: Path) -> None:
    text = page.read_text()
    assert text.startswith(f"# {page.stem}\n")
    assert re.findall(r"^## (.*)$", text, re.MULTILINE) == SECTIONS
    assert all(part.strip() for part in re.split(r"^## .*$", text, flags=re.MULTILINE))


@by_page
def test_diagnosis_starts_with_a_kubernetes_command(page: Path) -> None:
    diagnosis = [command.text for command in commands(page) if command.section == "Diagnosis"]
    assert diagnosis, "add an `sh` block to Diagnosis"
    assert diagnosis[0].startswith("kubectl ")
    assert set(re.findall(r"\$(\w+)", diagnosis[0])) <= FROM_LABELS


@by_page
def test_mitigation_starts_with_kubernetes_if_it_has_commands(page: Path) -> None:
    mitigation = [command.text for command in commands(page) if command.section == "Mitigation"]
    assert all(first.startswith(("kubectl ", "helm ")) for first in mitigation[:1])


@by_page
def test_runbook_explains_how_to_set_its_shell_variables(page: Path) -> None:
    used = {name for one in commands(page) for name in re.findall(r"\$(\w+)", one.text)}
    text = page.read_text()
    if used & FROM_LABELS:
        assert "(README.md#before-you-begin)" in text
    standalone = re.findall(r"(\w+)=", (FOLDER / "README.md").read_text())
    assert all(f"`{name}`" in text for name in used - FROM_LABELS - set(standalone))


def test_every_kubernetes_command_is_run_on_a_cluster() -> None:
    """See `bitebyte_e2e.k8s.runbooks`."""
    shown = {
        line
        for page in PAGES
        for block in blocks(page)
        for _, line in block.lines
        if line.startswith(("kubectl ", "helm "))
    }
    assert shown == {*runbooks.diagnostics(), *runbooks.REPAIRS}
    for command in runbooks.diagnostics():
        assert runbooks.expected_output(command) or runbooks.split_log_search(command), command


def test_log_searches_name_events_that_are_logged() -> None:
    """The cluster test cannot tell a misspelled event from one that has not occurred."""
    events = (REPOSITORY / "docs" / "operating" / "logs.md").read_text()
    searches = list(filter(None, map(runbooks.split_log_search, runbooks.diagnostics())))
    assert searches
    for _, event in searches:
        prefix, name = event.split(".")
        assert re.search(rf"(?m)^\| `{prefix}\.` \|.* {name}\b", events), event


@by_page
def test_runbook_names_only_panels_that_exist(page: Path) -> None:
    titles = {panel.title for board in BOARDS for panel in board.panels}
    prose = re.sub(r"```.*?```", "", page.read_text(), flags=re.DOTALL)
    named = {" ".join(name.split()) for name in re.findall(r'"([^"]+)"', prose)}
    assert named - titles <= {"equal"}


@by_page
def test_runbook_links_resolve(page: Path) -> None:
    for target in re.findall(r"\]\(([^)#]+)[^)]*\)", page.read_text()):
        assert (page.parent / target).exists(), target
