"""Builds the add-on image and the Debian base image, and loads images into the nodes without a
registry."""

import os
import shutil
import subprocess
import tempfile
import time
from pathlib import Path

from bitebyte_cluster.commands import ClusterError, run, succeeds
from bitebyte_cluster.debian import BUSYBOX
from bitebyte_cluster.machines import Machines
from bitebyte_cluster.paths import Paths
from bitebyte_cluster.services import INFRA_IMAGE

BASE_IMAGE = "localhost/debian:trixie-slim"
_RELEASE = "trixie"
_HOST_AUTHORITIES = "usr/local/share/host-ca.pem"
"""The path of the host's CA bundle in the base image, for builds behind a proxy. It is outside
/etc/ssl/certs, which the ca-certificates package owns."""
_NOT_NEEDED = (
    "var/cache/apt/archives",
    "var/lib/apt/lists",
    "usr/share/man",
    "usr/share/locale",
)

_CTR = ("ctr", "-n", "k8s.io")
_IMAGE_ID = "bitebyte.io/image-id"
"""The label that records buildah's image id on an image in a node."""


def infra_image(paths: Paths) -> Path:
    """Returns a cached archive of the busybox image, which also serves as the pause image."""
    target = paths.store / "infra.tar"
    if target.exists():
        return target
    paths.store.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=paths.cache) as folder:
        root = Path(folder)
        root.chmod(0o755)
        for name in ("bin", "etc", "proc", "sys", "dev", "var", "tmp"):
            (root / name).mkdir()
        (root / "tmp").chmod(0o1777)
        libraries = run("ldd", BUSYBOX).split()
        for library in [BUSYBOX, *(Path(word) for word in libraries if word.startswith("/"))]:
            copy = root / library.relative_to("/")
            copy.parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(library, copy)  # follows symbolic links
        for applet in run(BUSYBOX, "--list").split():
            if applet != "busybox":
                (root / "bin" / applet).symlink_to("busybox")
        (root / "etc" / "passwd").write_text(
            "root:x:0:0::/:/bin/sh\nnonroot:x:65532:65532::/:/bin/sh\n"
        )
        entry = ["--entrypoint", '["/bin/sleep", "2000000000"]', "--env", "PATH=/bin"]
        _commit(root, INFRA_IMAGE, *entry)
    _export(INFRA_IMAGE, target)
    return target


def base_image(*, again: bool = False) -> None:
    """Builds `localhost/debian:trixie-slim` with debootstrap, unless it already exists."""
    if not again and succeeds("buildah", "inspect", BASE_IMAGE):
        return
    began_s = time.monotonic()
    with tempfile.TemporaryDirectory(dir="/var/tmp") as folder:
        root = Path(folder)
        root.chmod(0o755)
        run("debootstrap", "--variant=minbase", _RELEASE, root, timeout_s=900)
        for name in _NOT_NEEDED:
            for entry in (root / name).iterdir():
                if entry.is_dir() and not entry.is_symlink():
                    shutil.rmtree(entry)
                else:
                    entry.unlink()
        # Keep the copyright files, because the licences require their notices to be included.
        run(
            "find", root / "usr/share/doc", "!", "-xtype", "d", "!", "-name", "copyright", "-delete"
        )
        authorities = os.environ.get("SSL_CERT_FILE") or "/etc/ssl/certs/ca-certificates.crt"
        settings = ["--cmd", "/bin/bash"]
        if Path(authorities).exists():
            shutil.copy(authorities, root / _HOST_AUTHORITIES)
            for name in ("PIP_CERT", "SSL_CERT_FILE", "NODE_EXTRA_CA_CERTS"):
                settings += ["--env", f"{name}=/{_HOST_AUTHORITIES}"]
        _commit(root, BASE_IMAGE, *settings)
    print(f"{BASE_IMAGE} built in {time.monotonic() - began_s:.1f} s", flush=True)


def _commit(root: Path, image: str, *settings: str) -> None:
    container = run("buildah", "from", "scratch").strip()
    try:
        run("buildah", "add", "-q", container, root, "/")
        run("buildah", "config", *settings, container)
        run("buildah", "commit", "-q", container, image)
    finally:
        run("buildah", "rm", container)


def _export(image: str, target: Path) -> None:
    """Exports the image as a docker-archive, whose uncompressed layers load faster."""
    unfinished = target.with_suffix(f".{os.getpid()}.part")
    run("buildah", "push", "-q", image, f"docker-archive:{unfinished}:{image}")
    unfinished.rename(target)


def load_image(machines: Machines, image: str, nodes: list[str] | None = None) -> None:
    """Copies an image from buildah's storage into the given nodes (default: all) in parallel,
    or only names it where a node already has it."""
    began_s = time.monotonic()
    image_id = run("buildah", "inspect", "--format", "{{.FromImageID}}", image).strip()
    same, wanting = f'labels."{_IMAGE_ID}"=="{image_id}"', list[str]()
    for node in nodes or machines.nodes:
        names = machines.inside(node, *_CTR, "images", "ls", "-q", same).split()
        if not names:
            wanting.append(node)
        elif image not in names:
            machines.inside(node, *_CTR, "images", "tag", "--force", names[0], image)
    if not wanting:
        return
    with tempfile.TemporaryDirectory(dir="/var/tmp") as folder:
        archive = Path(folder) / "image.tar"
        _export(image, archive)
        started: list[tuple[str, subprocess.Popen[bytes]]] = []
        for node in wanting:
            with archive.open("rb") as content:
                command = [*machines.enter(node), *_CTR, "images", "import", "-"]
                quiet = subprocess.DEVNULL
                started.append((node, subprocess.Popen(command, stdin=content, stdout=quiet)))
        failed = [node for node, process in started if process.wait() != 0]
    if failed:
        raise ClusterError(f"{image} could not be loaded into {', '.join(failed)}")
    for node in wanting:
        machines.inside(node, *_CTR, "images", "label", image, f"{_IMAGE_ID}={image_id}")
    print(f"loaded {image} in {time.monotonic() - began_s:.1f} s", flush=True)
