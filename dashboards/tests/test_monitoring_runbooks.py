"""Every alert has its page, and every page says something that can be typed."""

import re
from pathlib import Path

import pytest

from bitebyte_e2e.k8s.recommended import guide_commands
from bitebyte_e2e.walkthrough import blocks
from bitebyte_monitoring.alerts import ALERTS
from bitebyte_monitoring.boards import BOARDS
from bitebyte_monitoring.files import REPOSITORY

FOLDER = REPOSITORY / "docs" / "runbooks"
PAGES = sorted(path for path in FOLDER.glob("*.md") if path.name != "README.md")
SECTIONS = ["Meaning", "Impact", "Diagnosis", "Mitigation", "Verify"]

by_page = pytest.mark.parametrize("page", PAGES, ids=lambda page: page.stem)


def test_every_alert_has_a_page_and_every_page_an_alert() -> None:
    assert {page.stem for page in PAGES} == {alert.name for alert in ALERTS}


@by_page
def test_a_page_has_its_five_parts(page: Path) -> None:
    text = page.read_text()
    assert text.startswith(f"# {page.stem}\n")
    assert re.findall(r"^## (.*)$", text, re.MULTILINE) == SECTIONS
    assert all(part.strip() for part in re.split(r"^## .*$", text, flags=re.MULTILINE))


@pytest.mark.parametrize("page", [*PAGES, FOLDER / "README.md"], ids=lambda page: page.stem)
def test_commands_for_kubernetes_are_those_that_its_page_tries(page: Path) -> None:
    """Runbooks use only commands that `e2e/suites/kubernetes_guide` runs on a cluster."""
    tried = {command.text for command in guide_commands()}
    shown = {line for block in blocks(page) for _, line in block.lines if "kubectl" in line}
    assert shown <= tried


@by_page
def test_a_page_names_panels_that_there_are(page: Path) -> None:
    titles = {panel.title for board in BOARDS for panel in board.panels}
    prose = re.sub(r"```.*?```", "", page.read_text(), flags=re.DOTALL)
    named = {" ".join(name.split()) for name in re.findall(r'"([^"]+)"', prose)}
    assert named - titles <= {"equal"}


@by_page
def test_links_of_a_page_lead_somewhere(page: Path) -> None:
    for target in re.findall(r"\]\(([^)#]+)[^)]*\)", page.read_text()):
        assert (page.parent / target).exists(), target
