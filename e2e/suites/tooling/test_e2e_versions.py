"""Every commit has its own version, and a tree without git history still has one."""

import importlib.metadata
import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from packaging.version import Version
from source_version import LENGTH_MAX, OVERRIDE, UNKNOWN

from bitebyte_e2e.manual.runbook_shell import command_from_page, run_line
from bitebyte_e2e.manual.walkthrough import REPOSITORY
from bitebyte_e2e.scratch_git import commit_all, git

RELEASING = REPOSITORY / "docs" / "internals" / "releasing.md"
SCRIPT = "app/source_version.py"
NOON = "2030-01-02T12:00:00Z"


@pytest.fixture
def repository(tmp_path: Path) -> Path:
    """A repository with one commit, containing the files that determine the version."""
    root = tmp_path / "repository"
    (root / "app" / "bitebyte").mkdir(parents=True)
    for name in (SCRIPT, ".gitattributes", "Makefile"):
        shutil.copy(REPOSITORY / name, root / name)
    # If this tree is itself a source archive, git has already replaced the placeholder.
    (root / "app" / ".git_archival.txt").write_text("$Format:%ct %H$\n")
    git(root, "init")
    commit_all(root, date=NOON)
    return root


def version_of(root: Path, **variables: str) -> str:
    environment = {"PATH": os.environ["PATH"], "TZ": "XYZ-9", **variables}
    command = [sys.executable, root / SCRIPT]
    return subprocess.check_output(command, env=environment, text=True).strip()


def test_a_version_names_the_time_and_hash_of_the_commit(repository: Path) -> None:
    version = run_line(command_from_page(RELEASING, "make -s version"), folder=repository).strip()
    assert version == version_of(repository) == str(Version(version))
    assert version.endswith(f".20300102120000+g{git(repository, 'rev-parse', 'HEAD')[:7]}")
    assert Version(version) > Version(UNKNOWN) > Version("0.1.0")
    assert len(version) <= LENGTH_MAX


def test_versions_increase_within_one_second_and_when_a_clock_is_wrong(repository: Path) -> None:
    for date in (NOON, NOON, "2020-01-01T00:00:00Z", "2031-01-01T00:00:00Z"):
        before = Version(version_of(repository))
        commit_all(repository, date=date)
        assert Version(version_of(repository)).release > before.release


def test_branch_versions_differ_and_their_merge_has_a_higher_one(repository: Path) -> None:
    base = git(repository, "rev-parse", "HEAD")
    versions = set()
    for branch in ("left", "right"):
        git(repository, "switch", "--create", branch, base)
        (repository / branch).touch()
        commit_all(repository, date=NOON)
        versions.add(Version(version_of(repository)))
    assert len(versions) == 2
    git(repository, "merge", "--no-edit", "left")
    assert Version(version_of(repository)).release > max(versions).release


def test_shallow_clone_and_archive_get_their_commits_version(
    repository: Path, tmp_path: Path
) -> None:
    commit_all(repository, date="2031-01-01T00:00:00Z")
    git(tmp_path, "clone", "--depth=1", repository.as_uri(), "shallow")
    git(repository, "archive", f"--output={tmp_path}/source.zip", "HEAD")
    shutil.unpack_archive(tmp_path / "source.zip", tmp_path / "archive")
    assert version_of(tmp_path / "shallow") == version_of(repository)
    assert version_of(tmp_path / "archive", PATH="") == version_of(repository)


def test_a_plain_copy_and_a_machine_without_git_get_the_placeholder(repository: Path) -> None:
    shutil.copytree(repository / "app", repository / "copy" / "app")
    assert version_of(repository / "copy") == UNKNOWN
    assert version_of(repository, PATH="") == UNKNOWN


def test_override_variable_replaces_the_computed_version(repository: Path) -> None:
    assert version_of(repository, **{OVERRIDE: "1.2.3+gabc"}) == "1.2.3+gabc"


@pytest.mark.parametrize("given", ["v1.2.3", "1.2", "1.02.3", "1.2.3-rc1", "1.2.3+" + "a" * 26])
def test_version_override_in_an_unsupported_format_is_rejected(given: str) -> None:
    output = run_line("make -s version", exit_code=2, **{OVERRIDE: given})
    assert f"{OVERRIDE} is '{given}': expected MAJOR.MINOR.PATCH" in output


def test_only_a_clean_full_clone_may_publish(repository: Path, tmp_path: Path) -> None:
    commit_all(repository)
    run_line("make publishable", folder=repository)
    git(tmp_path, "clone", "--depth=1", repository.as_uri(), "shallow")
    (repository / "uncommitted").touch()
    for folder in (repository, tmp_path / "shallow"):
        assert "Publishing needs" in run_line("make publishable", folder=folder, exit_code=2)


@pytest.mark.parametrize("program", ["bitebyte", "bitebyte-operator", "kubectl-bar"])
def test_each_program_prints_the_installed_version(program: str) -> None:
    printed = run_line(f".venv/bin/{program} --version")
    assert importlib.metadata.version("bitebyte") in printed.split()
