"""What a home install must know in the all-in-one image, where its folders are mounts."""

import os
import re
from pathlib import Path
from typing import Final

CONTAINER_VARIABLE: Final = "BITEBYTE_CONTAINER"
VOLUME: Final = Path("/data")


def is_in_container() -> bool:
    return os.environ.get(CONTAINER_VARIABLE) == "1"


def find_mount_problem(folder: Path) -> str | None:
    """Returns a sentence with the fix if this user cannot store lasting data in `folder`, which
    need not exist yet."""
    folder = folder.absolute()
    existing = next(path for path in (folder, *folder.parents) if os.path.exists(path))
    if not _is_on_a_mount(existing):
        return (
            f"{folder} would be deleted with this container: mount a folder there, with "
            f"`-v FOLDER:{folder}`"
        )
    if os.statvfs(existing).f_flag & os.ST_RDONLY:
        return f"{folder} is mounted read-only: mount it without `:ro`"
    # The entries show whether an earlier container ran as another user.
    paths = [existing, *_entries(folder), *_entries(folder / "node-1")]
    if all(os.access(path, os.R_OK | os.W_OK) or not os.path.lexists(path) for path in paths):
        return None
    return (
        f"user {os.geteuid()} cannot write to {folder}: on the host, run `sudo chown -R "
        f"{os.geteuid()}:{os.getegid()} FOLDER` on the folder that is mounted there, or start the "
        "container with its owner as `--user`"
    )


def _is_on_a_mount(path: Path) -> bool:
    """Returns whether `path` is outside the container's own root file system. Device numbers alone
    cannot tell: with Podman's `vfs` driver, a volume is on the same device as the root."""
    try:
        mounts = Path("/proc/self/mountinfo").read_bytes().splitlines()
    except OSError:
        return path.stat().st_dev != Path("/").stat().st_dev
    mount_points = {_mount_point_of(mount) for mount in mounts} - {Path("/")}
    path = path.resolve()
    return any(path.is_relative_to(mount_point) for mount_point in mount_points)


def _mount_point_of(mount: bytes) -> Path:
    """Parses a line of mountinfo, which escapes white space in octal (proc_pid_mountinfo(5))."""
    escaped = mount.split(b" ")[4]
    unescaped = re.sub(rb"\\([0-7]{3})", lambda found: bytes([int(found[1], 8)]), escaped)
    return Path(os.fsdecode(unescaped))


def _entries(folder: Path) -> list[Path]:
    try:
        # Root owns lost+found at the top of a disk.
        return [path for path in folder.iterdir() if path.name != "lost+found"]
    except OSError:
        return []
