"""`make deploy` pushes to a real registry and hands real archives to a load command."""

import json
import subprocess
import tarfile
from collections.abc import Iterator
from pathlib import Path

import httpx
import pytest

from bitebyte_cluster.commands import run, succeeds
from bitebyte_deploy.images import COMPONENTS, plan_images, repository
from bitebyte_deploy.options import Options
from bitebyte_deploy.target import ARCHIVE
from bitebyte_e2e.ports import free_ports
from bitebyte_e2e.waiting import wait_until
from bitebyte_kubectl.kubectl import Failure

TAG = "delivery-test"
NAMES = [f"{repository(component)}:{TAG}" for component in COMPONENTS]

pytestmark = pytest.mark.parametrize("builder", ["buildah", "podman"])


@pytest.fixture(scope="module", autouse=True)
def small_images() -> Iterator[None]:
    """Tags a one-file image with all three names. Buildah and Podman share their image storage."""
    container = run("buildah", "from", "scratch").strip()
    run("buildah", "copy", container, __file__, "/")
    image = run("buildah", "commit", "--quiet", "--rm", container).strip()
    run("buildah", "tag", image, *NAMES)
    yield
    run("buildah", "rmi", "--force", image)


@pytest.fixture(scope="module")
def registry(tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """Runs Debian's registry. The package is only unpacked, because installing it would start a
    system service."""
    folder, address = tmp_path_factory.mktemp("registry"), f"127.0.0.1:{free_ports(1)[0]}"
    subprocess.run(["apt-get", "download", "-qq", "docker-registry"], cwd=folder, check=True)
    run("dpkg", "--extract", *folder.glob("*.deb"), folder)
    settings = {"version": 0.1, "storage": {"inmemory": {}}, "http": {"addr": address}}
    (folder / "config.yml").write_text(json.dumps(settings))
    command = [folder / "usr/bin/docker-registry", "serve", folder / "config.yml"]
    with subprocess.Popen(command) as server:
        try:
            wait_until(lambda: succeeds("curl", address), what="the registry listens", timeout_s=30)
            yield address
        finally:
            server.terminate()


def test_images_are_pushed_under_the_registrys_path(
    builder: str, registry: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    plain_http = tmp_path / "registries.conf"
    plain_http.write_text(f'[[registry]]\nlocation = "{registry}"\ninsecure = true\n')
    monkeypatch.setenv("CONTAINERS_REGISTRIES_CONF", str(plain_http))
    plan_images(Options(builder=builder, registry=f"{registry}/{builder}"), ()).deliver(TAG)
    for component in COMPONENTS:
        listed = httpx.get(f"http://{registry}/v2/{builder}/bitebyte-{component}/tags/list")
        assert listed.json()["tags"] == [TAG]


def test_archives_carry_the_names_that_the_charts_request(builder: str, tmp_path: Path) -> None:
    keep = ("cp", "--backup=numbered", ARCHIVE, str(tmp_path))
    images = plan_images(Options(builder=builder, tag=TAG), keep)
    with pytest.raises(Failure, match="but the nodes are s390x"):
        images.provide({"s390x"})
    assert not any(tmp_path.iterdir())
    images.provide({"amd64", "arm64"})
    names: list[str] = []
    for file in tmp_path.iterdir():
        with tarfile.open(file) as archive:
            manifest = archive.extractfile("manifest.json")
            assert manifest is not None
            names += json.load(manifest)[0]["RepoTags"]
    assert sorted(names) == sorted(NAMES)
