"""The hosted CI workflows are valid, and do nothing that make cannot do locally."""

import os
import re
import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from bitebyte_e2e.manual.runbook_shell import command_from_page, run_line
from bitebyte_e2e.manual.walkthrough import REPOSITORY

WORKFLOWS = sorted((REPOSITORY / ".github" / "workflows").iterdir())
RELEASING = REPOSITORY / "docs" / "internals" / "releasing.md"


def commands_of(workflow: Path) -> Iterator[str]:
    """Yields the workflow's shell commands, including those that a job passes to make.yml."""
    for job in yaml.safe_load(workflow.read_text())["jobs"].values():
        if "with" in job:
            yield f"make {job['with']['arguments']}"
        for step in job.get("steps", ()):
            if "run" in step:
                yield re.sub(r'^echo "\w+=\$\((.*)\)" >> "\$GITHUB_OUTPUT"$', r"\1", step["run"])


def test_actionlint_accepts_the_workflows() -> None:
    actionlint = shutil.which("actionlint", path=f"{REPOSITORY}/.venv/bin:{os.environ['PATH']}")
    assert actionlint, "actionlint is missing: run `make test-tools`, or get it from conda-forge"
    done = subprocess.run([actionlint, *WORKFLOWS], cwd=REPOSITORY, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr


@pytest.mark.parametrize("workflow", WORKFLOWS, ids=lambda path: path.name)
def test_a_workflow_only_calls_make_targets_that_exist(workflow: Path) -> None:
    targets = set(re.findall(r"^([\w-]+):", (REPOSITORY / "Makefile").read_text(), re.MULTILINE))
    commands = [re.sub(r"\$\{\{.*?\}\}", "", command) for command in commands_of(workflow)]
    assert commands
    for command in commands:
        assert re.fullmatch(r"make [\w =:-]*", command)
        assert {word for word in command.split()[1:] if "=" not in word} - {"-s"} <= targets


@pytest.mark.parametrize(
    ("command", "destination"),
    [
        ("make registry-login", "registry.invalid <<<"),
        ("make publish-images", "docker://registry.invalid/team/"),
        ("make publish-charts", "oci://registry.invalid/team/charts"),
    ],
)
def test_a_dry_run_of_publishing_names_the_given_registry(command: str, destination: str) -> None:
    dry_run = f"{command_from_page(RELEASING, command)} --dry-run"
    assert destination in run_line(dry_run, REGISTRY="registry.invalid/team")
    assert "REGISTRY is not set" in run_line(dry_run, REGISTRY="", exit_code=2)


def test_a_dry_run_of_publishing_wheels_names_the_version() -> None:
    dry_run = f"{command_from_page(RELEASING, 'make publish-wheels')} --dry-run"
    assert "gh release create v1.2.3 " in run_line(dry_run, BITEBYTE_BUILD_VERSION="1.2.3")
