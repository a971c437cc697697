"""A release, installed as its README says, is upgraded under load as the upgrade guide says."""

import json
import shutil
import time
from pathlib import Path
from typing import Any, NamedTuple

import pytest
import yaml

from bitebyte_cluster import images
from bitebyte_cluster.commands import run, succeeds
from bitebyte_cluster.machines import Machines
from bitebyte_deploy.images import COMPONENTS, repository
from bitebyte_e2e.api.bar import PASSWORD
from bitebyte_e2e.k8s.bar_cluster import BarCluster
from bitebyte_e2e.k8s.guests import GuestLoad
from bitebyte_e2e.k8s.steps import report_observation, step
from bitebyte_e2e.k8s.user_shell import UserShell
from bitebyte_e2e.manual.walkthrough import REPOSITORY, commands

pytestmark = pytest.mark.part("kubernetes-upgrade")


UPGRADES = REPOSITORY / "docs" / "operating" / "upgrades.md"
PRINT_PASSWORD = (
    "kubectl --namespace bar get secret night-owl-administrator"
    " --output go-template='{{.data.password | base64decode}}'"
)


class Release(NamedTuple):
    commit: str
    tag: str
    """The image tag that its charts request."""
    section: str
    """The heading of the Helm commands in its README."""
    administrator: str = ""
    """The account that the README's commands create. If set, only that account may create a bar."""


RELEASES = {
    "release-6": Release("1fbc7981", "0.6.20270102024840_g1fbc798", "With Helm", "you@example.com"),
    "release-7": Release("263aa463", "0.7.20270103101818_g263aa46", "With Helm", "you@example.com"),
    "release-8": Release("e5373d6d", "0.8.20270104144434_ge5373d6", "With Helm", "you@example.com"),
    "release-5": Release("7422fba5", "0.2.20270101024059_g7422fba", "With Helm", "you@example.com"),
    "release-4": Release("d14b47f8", "0.2.20261230122256_gd14b47f", "With Helm", "you@example.com"),
    "release-3": Release("6f848107", "0.2.0", "With Helm", "you@example.com"),
    "release-2": Release("6a0c3e1e", "0.1.0", "On Kubernetes"),
}


def check_out(release: Release, folder: Path) -> Path:
    """Extracts the release from git history and builds its images, unless buildah has them."""
    folder.mkdir()
    run("git", "-C", REPOSITORY, "archive", f"--output={folder}/source.zip", release.commit)
    shutil.unpack_archive(folder / "source.zip", folder)
    # The test uses no browser, so the current site saves building the old one.
    shutil.copytree(REPOSITORY / "web" / "dist", folder / "web" / "dist")
    for chart in folder.glob("charts/*/Chart.yaml"):
        chart.with_name("image-tag").write_text(release.tag)  # `make images` writes this file.
    for component in COMPONENTS:
        image = f"{repository(component)}:{release.commit}"
        if not succeeds("buildah", "inspect", image):
            with step(f"{image} is built"):
                run(
                    *("buildah", "bud", "--isolation=chroot", "--layers", "--timestamp=0"),
                    f"--build-arg=BASE_IMAGE={images.BASE_IMAGE}",
                    *(f"--target={component}", f"--tag={image}", folder),
                    timeout_s=1200,
                )
        run("buildah", "tag", image, f"{repository(component)}:{release.tag}")
    return folder


# Passing a parameter to `machines` gives each release a fresh Kubernetes cluster.
@pytest.mark.parametrize(
    ("release", "machines"),
    [pytest.param(release, name, id=name) for name, release in RELEASES.items()],
    indirect=["machines"],
    scope="module",
)
@pytest.mark.timeout(3600)
def test_the_documented_upgrade_rolls_out_new_images_and_crds_under_load(
    release: Release,
    machines: Machines,
    loaded_tag: str,
    shell: UserShell,
    night_owl: BarCluster,
    tmp_path: Path,
) -> None:
    checkout = check_out(release, tmp_path / "release")
    for component in COMPONENTS:
        images.load_image(machines, f"{repository(component)}:{release.tag}")
    follow(shell, checkout / "README.md", release.section, checkout)
    before, old_images = night_owl.wait_ready(), running_images(night_owl)
    assert set(old_images) == {f"{repository(one)}:{release.tag}" for one in COMPONENTS}
    assert served_schemas(shell) == schemas_in(checkout)
    # The newest release may still have the current CRDs. The older ones prove that CRDs upgrade.
    is_newest = release == next(iter(RELEASES.values()))
    assert is_newest or schemas_in(checkout) != schemas_in(REPOSITORY)

    password = shell.run(PRINT_PASSWORD).strip() if release.administrator else PASSWORD
    with GuestLoad(night_owl, "upgrade", email=release.administrator, password=password) as guests:
        began_ns = time.monotonic_ns()
        follow(shell, UPGRADES, "On Kubernetes", REPOSITORY)
        # No waiting here: when the guide's last command returns, the upgrade must be complete.
        after, new_images = night_owl.status, running_images(night_owl)
        felt = guests.since(began_ns)
        guests.wait_more()
    report_observation(f"{before['version']} to {after['version']}: {felt}")

    guests.check_invariants(pods=3)
    assert set(new_images) == {f"{repository(one)}:{loaded_tag}" for one in COMPONENTS}
    assert not set(new_images.values()) & set(old_images.values())
    assert served_schemas(shell) == schemas_in(REPOSITORY)
    assert before["version"] not in after["version"]
    assert member_ids(after) == member_ids(before), "every member kept its database"
    templates = shell.run("kubectl --namespace bar get controllerrevisions --output=name").split()
    assert len(templates) == 2, "the pod template changed once, not also with the operator"
    assert felt.failures == 0


def follow(shell: UserShell, page: Path, section: str, checkout: Path) -> None:
    for command in commands(page):
        if command.section == section:
            with step(command.text):
                shell.run(command.text, folder=checkout)


def member_ids(status: dict[str, Any]) -> set[str]:
    return {member["memberID"] for member in status["members"]}


def running_images(cluster: BarCluster) -> dict[str, str]:
    """Maps each image name in the namespace's pods to the image ID that the node reports."""
    found: dict[str, str] = {}
    for pod in cluster.api.list("Pod", cluster.namespace):
        for kind in ("initContainer", "container"):
            ids = {one["name"]: one["imageID"] for one in pod["status"].get(f"{kind}Statuses", [])}
            found |= {one["image"]: ids[one["name"]] for one in pod["spec"].get(f"{kind}s", [])}
    return found


def served_schemas(shell: UserShell) -> dict[str, Any]:
    return schemas(json.loads(shell.run("kubectl get crds --output=json"))["items"])


def schemas_in(checkout: Path) -> dict[str, Any]:
    files = checkout.glob("charts/bitebyte-operator/files/*-crd.yaml")
    return schemas([yaml.safe_load(file.read_text()) for file in files])


def schemas(crds: list[Any]) -> dict[str, Any]:
    ours = (crd for crd in crds if crd["spec"]["group"] == "bitebyte.io")
    return {crd["metadata"]["name"]: crd["spec"]["versions"][0]["schema"] for crd in ours}
