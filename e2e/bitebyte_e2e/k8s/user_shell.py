"""Runs shell commands as a user who has Helm, kubectl and a kubeconfig."""

import os
import subprocess
from pathlib import Path

from bitebyte_e2e.manual.walkthrough import REPOSITORY
from bitebyte_e2e.waiting import DEADLINE_S

_TIMEOUT_S = 4 * DEADLINE_S
"""This timeout is long enough to build the images."""


class UserShell:
    """A shell whose Helm and kubectl binaries and their caches are in `home`."""

    def __init__(self, home: Path, kubeconfig: Path, *, helm: Path, kubectl: Path) -> None:
        self.programs = home / "bin"
        self.programs.mkdir(parents=True)
        (self.programs / "helm").symlink_to(helm)
        (self.programs / "kubectl").symlink_to(kubectl)
        # A nested make must not inherit the flags of the make that started the tests.
        inherited = {key: value for key, value in os.environ.items() if not key.startswith("MAKE")}
        self.environment = inherited | {
            "HOME": str(home),
            "KUBECONFIG": str(kubeconfig),
            "PATH": f"{self.programs}:{os.environ['PATH']}",
        }

    def run(self, line: str, *, fails: bool = False, folder: Path = REPOSITORY) -> str:
        """Runs the command and returns its combined output. It must succeed, or fail if `fails`
        is set."""
        done = subprocess.run(
            ["bash", "-euo", "pipefail", "-c", line],
            cwd=folder,
            env=self.environment,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            timeout=_TIMEOUT_S,
        )
        assert bool(done.returncode) == fails, f"{line}: exit {done.returncode}\n{done.stdout}"
        return done.stdout
