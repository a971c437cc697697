"""The charts request the images of their own commit, from a checkout and when packaged."""

import shutil
from pathlib import Path

import pytest
import yaml

from bitebyte_e2e.charts.helm import CHARTS, Helm, only
from bitebyte_e2e.manual.runbook_shell import command_from_page, run_line
from bitebyte_e2e.manual.walkthrough import REPOSITORY
from bitebyte_e2e.scratch_git import commit_all, git

RELEASING = REPOSITORY / "docs" / "internals" / "releasing.md"
IMAGES = ("app", "postgres", "operator")


@pytest.fixture
def checkout(tmp_path: Path) -> Path:
    shutil.copytree(CHARTS, tmp_path / "charts")
    (tmp_path / "app" / "bitebyte").mkdir(parents=True)
    for name in ("Makefile", ".gitignore", "app/source_version.py"):
        shutil.copy(REPOSITORY / name, tmp_path / name)
    git(tmp_path, "init")
    commit_all(tmp_path)
    return tmp_path


def requested_images(helm: Helm, folder: Path, suffix: str = "") -> list[str]:
    cluster = only(helm.objects(f"{folder}/bitebyte{suffix}"), "BarCluster")["spec"]
    operator = only(helm.objects(f"{folder}/bitebyte-operator{suffix}"), "Deployment")["spec"]
    [container] = operator["template"]["spec"]["containers"]
    return [cluster["image"], cluster["postgres"]["image"], container["image"]]


def test_a_checkout_requests_new_images_for_each_commit(helm: Helm, checkout: Path) -> None:
    for _ in range(2):
        commit_all(checkout)
        tag = run_line(command_from_page(RELEASING, "make image-tag"), folder=checkout).strip()
        assert tag.endswith(f"_g{git(checkout, 'rev-parse', 'HEAD')[:7]}")
        expected = [f"localhost/bitebyte-{image}:{tag}" for image in IMAGES]
        assert requested_images(helm, checkout / "charts") == expected
        assert git(checkout, "status", "--porcelain") == ""


def test_packaged_charts_carry_the_version_and_the_registry(helm: Helm, checkout: Path) -> None:
    run_line("make image-tag", folder=checkout)  # An earlier build's tag must not be packaged.
    commit_all(checkout)
    version = run_line("make -s version", folder=checkout).strip()
    command = command_from_page(RELEASING, "make charts")
    run_line(command, folder=checkout, HELM=str(helm.binary), REGISTRY="registry.invalid/team")
    dist, tag = checkout / "build" / "dist", version.replace("+", "_")
    expected = [f"registry.invalid/team/bitebyte-{image}:{tag}" for image in IMAGES]
    assert requested_images(helm, dist, f"-{version}.tgz") == expected
    for package in dist.iterdir():
        chart = yaml.safe_load(run_line(f"{helm.binary} show chart {package}"))
        assert chart["version"] == chart["appVersion"] == version
