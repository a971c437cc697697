"""Mounts and compares container images, to check that builds are reproducible."""

import hashlib
import os
import shutil
import stat
from collections.abc import Generator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Final

from bitebyte_cluster.commands import run

TARGETS: Final = ("app", "postgres", "operator")
BUILD_S_MAX: Final = 3600
STORAGE_CONF: Final = """\
[storage]
driver = "overlay"
graphroot = "{folder}/root"
runroot = "{folder}/run"
[storage.options.overlay]
skip_mount_home = "true"
"""


def image_name(target: str, tag: str) -> str:
    return f"localhost/bitebyte-{target}:{tag}"


@contextmanager
def mounted(image: str, store: Mapping[str, str] | None = None) -> Generator[Path]:
    """Mounts an image from buildah's default store or from `store`, and yields its root."""
    container = run("buildah", "from", "--pull-never", image, env=store).strip()
    try:
        yield Path(run("buildah", "mount", container, env=store).strip())
    finally:
        run("buildah", "rm", container, env=store)


def build_anew(repository: Path, folder: Path, base_image: str, tag: str) -> dict[str, str]:
    """Builds the site and the images from the base image alone, in a new store in `folder`.
    Returns the environment variables that make buildah use that store."""
    settings, base = folder / "storage.conf", f"docker-archive:{folder / 'base.tar'}"
    store = {"CONTAINERS_STORAGE_CONF": str(settings)}
    if settings.exists():
        run("buildah", "rm", "--all", env=store)  # A failed build may have left mounts.
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True)
    settings.write_text(STORAGE_CONF.format(folder=folder))
    run("buildah", "push", base_image, base)
    run(
        "buildah",
        "tag",
        run("buildah", "pull", "-q", base, env=store).strip(),
        base_image,
        env=store,
    )
    run(
        *("make", "--what-if=web/package.json", "images"),
        *(f"BASE_IMAGE={base_image}", f"IMAGE_TAG={tag}"),
        env=store,
        cwd=repository,
        timeout_s=BUILD_S_MAX,
    )
    return store


def image_id(image: str, store: Mapping[str, str]) -> str:
    """Returns the image id, which is a hash of the configuration and all layers."""
    return run("buildah", "images", "--quiet", "--no-trunc", image, env=store).strip()


def differing_files(first: Path, second: Path) -> list[str]:
    """Returns the files that exist in only one tree or differ in content, link target, mode,
    owner or modification time."""
    return sorted({name for name, _ in _describe(first).items() ^ _describe(second).items()})


def _describe(root: Path) -> dict[str, tuple[object, ...]]:
    found: dict[str, tuple[object, ...]] = {}
    for folder, folders, files in os.walk(root):
        for path in (Path(folder, name) for name in (*folders, *files)):
            status, content = path.lstat(), None
            if stat.S_ISLNK(status.st_mode):
                content = path.readlink()
            elif stat.S_ISREG(status.st_mode):
                content = hashlib.sha256(path.read_bytes()).digest(), status.st_mtime_ns
            found[f"/{path.relative_to(root)}"] = (
                status.st_mode,
                status.st_uid,
                status.st_gid,
                content,
            )
    return found
