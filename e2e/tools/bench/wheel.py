import subprocess
import sys
from pathlib import Path

from bench.load import LoadFailed
from bitebyte_e2e.nodes.released_program import REPOSITORY


def install_wheel(folder: Path) -> Path:
    """Builds the wheel and installs it below `folder`, which is returned for `NodeProcess.program`.
    Like a release, it runs with this environment's dependencies. Raises LoadFailed."""
    _uv("build", "--wheel", "--no-build-isolation", "--out-dir", folder, REPOSITORY)
    _uv("pip", "install", "--no-deps", "--target", folder / "app", *folder.glob("*.whl"))
    return folder


def _uv(*arguments: str | Path) -> None:
    command = [Path(sys.executable).with_name("uv"), *arguments, "--python", sys.executable]
    done = subprocess.run(command, capture_output=True, text=True, check=False, timeout=600)
    if done.returncode:
        raise LoadFailed(f"uv {arguments[0]}: {done.stderr}")
