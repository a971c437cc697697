"""The Kubernetes pages match the code: every reason of a condition, and every command."""

import ast
import re
from collections.abc import Iterator
from pathlib import Path

import jsonschema
import pytest
import yaml

from bitebyte_e2e.k8s.recommended import BACKED_UP, BACKUPS, GUIDE, NEEDS_STORAGE, guide_commands
from bitebyte_e2e.manual.walkthrough import blocks, commands
from bitebyte_operator.decide.conditions import OPERATION_REASONS
from bitebyte_operator.model.status import CONDITION_TYPES

ROOT = Path(__file__).resolve().parents[2]
CONDITIONS = ROOT / "docs" / "operating" / "conditions.md"
DECIDE = ROOT / "operator" / "bitebyte_operator" / "decide"

READ_ONLY = {
    "kubectl --namespace bar port-forward pod/night-owl-0 8080:8080",
    *BACKED_UP,
    *NEEDS_STORAGE,
}
"""Commands in blocks that the guide's test does not run: port-forward never exits, and the
others need an external backup store."""


def reasons_in_the_code() -> set[str]:
    """Returns the reasons in `ConditionState(status, reason, ..)` and in `reason=` arguments."""
    found = set(OPERATION_REASONS.values())
    for path in DECIDE.glob("*.py"):
        for node in ast.walk(ast.parse(path.read_text())):
            if isinstance(node, ast.Call):
                found.update(reasons_of(node))
    return found


def reasons_of(call: ast.Call) -> Iterator[str]:
    name = call.func.id if isinstance(call.func, ast.Name) else ""
    if name == "ConditionState":
        yield from literals(call.args[1])
    for keyword in call.keywords:
        if keyword.arg == "reason":
            yield from literals(keyword.value)


def literals(value: ast.expr) -> Iterator[str]:
    """Yields the string literals in an expression, so that computed reasons are found too."""
    for node in ast.walk(value):
        if isinstance(node, ast.Constant) and isinstance(node.value, str):
            yield node.value


def condition_table_rows() -> list[tuple[str, set[str], str]]:
    """Returns the condition, reasons and meaning from each row of the conditions table."""
    _, _, section = CONDITIONS.read_text().partition("## Conditions")
    table = section.partition("\n## ")[0]
    rows: list[tuple[str, set[str], str]] = []
    condition = ""
    for line in table.splitlines():
        cells = [cell.strip() for cell in line.strip("|").split("|")]
        if line.startswith("|") and "`" in cells[1]:
            condition = cells[0].strip("`") or condition
            rows.append((condition, set(re.findall(r"`(\w+)`", cells[1])), cells[2]))
    return rows


def test_conditions_page_lists_exactly_the_reasons_in_the_code() -> None:
    written = {reason for _, reasons, _ in condition_table_rows() for reason in reasons}
    assert written == reasons_in_the_code()


def test_conditions_page_lists_every_condition() -> None:
    assert {condition for condition, _, _ in condition_table_rows()} == {
        *CONDITION_TYPES,
        "BackedUp",
        "OperatorConflict",
        "Stalled",
        "all",
    }


def test_every_row_of_the_conditions_table_has_a_meaning() -> None:
    assert all(meaning for _, _, meaning in condition_table_rows())


def test_the_readme_shows_a_valid_barcluster() -> None:
    [block] = [block for block in blocks(ROOT / "README.md") if block.language == "yaml"]
    example = yaml.safe_load("\n".join(line for _, line in block.lines))
    crd = yaml.safe_load((ROOT / "charts/bitebyte-operator/files/barcluster-crd.yaml").read_text())
    [version] = crd["spec"]["versions"]
    assert example["apiVersion"] == f"{crd['spec']['group']}/{version['name']}"
    jsonschema.validate(example, version["schema"]["openAPIV3Schema"])


def test_guide_commands_are_in_blocks_that_a_test_runs() -> None:
    """`e2e/suites/kubernetes_guide` runs the `sh` blocks on a cluster, from top to bottom."""
    assert {block.language for page in GUIDE for block in blocks(page)} <= {"sh", "text", ""}
    shown = {
        line
        for page in (*GUIDE, BACKUPS)
        for block in blocks(page)
        if block.language != "sh"
        for _, line in block.lines
        if line.startswith(("kubectl ", "helm ", "make "))
    }
    assert shown == READ_ONLY
    assert len(guide_commands()) > 20


@pytest.mark.parametrize("page", [*GUIDE, ROOT / "README.md"], ids=lambda page: page.name)
def test_charts_named_in_guide_commands_exist(page: Path) -> None:
    for command in commands(page):
        for word in command.words:
            if word.startswith("charts/"):
                assert (ROOT / word / "Chart.yaml").exists(), command


@pytest.mark.parametrize(
    "page",
    [*GUIDE, *sorted((ROOT / "charts").glob("*/README.md"))],
    ids=lambda page: page.relative_to(ROOT).as_posix(),
)
def test_relative_links_point_to_existing_files(page: Path) -> None:
    for target in re.findall(r"\]\(([^)#]+)[^)]*\)", page.read_text()):
        if "://" not in target:
            assert (page.parent / target).exists(), target
