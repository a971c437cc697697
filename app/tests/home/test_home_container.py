"""A container's folder counts as lasting only if it is on a mount."""

import subprocess
import sys
import tempfile
from pathlib import Path

import pytest

from bitebyte.home.container import find_mount_problem

pytestmark = pytest.mark.part("components")

PRINT_PROBLEMS = """
import pathlib, sys
from bitebyte.home.container import find_mount_problem
for folder in sys.argv[1:]:
    print(find_mount_problem(pathlib.Path(folder)))
"""


def test_a_bind_mount_on_the_device_of_the_root_is_lasting() -> None:
    """With Podman's `vfs` driver, a volume and the container's root share a file system."""
    with tempfile.TemporaryDirectory(dir="/") as top:
        volume, neighbour, link = Path(top, "my bar"), Path(top, "my bar 2"), Path(top, "link")
        volume.mkdir()
        neighbour.mkdir()
        link.symlink_to(volume)
        assert "would be deleted" in str(find_mount_problem(volume))

        mounted = ["unshare", "--mount", "sh", "-c", 'mount --bind "$0" "$0" && exec "$@"', volume]
        folders = [volume, volume / "not" / "yet", link, neighbour]
        printed = subprocess.check_output(
            [*mounted, sys.executable, "-c", PRINT_PROBLEMS, *folders], text=True
        )

    *lasting, beside = printed.splitlines()
    assert lasting == ["None"] * 3
    assert "would be deleted" in beside
