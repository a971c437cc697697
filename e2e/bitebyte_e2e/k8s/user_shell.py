"""The shell of a user who has one Helm, one kubectl and a kubeconfig."""

import os
import subprocess
from pathlib import Path

from bitebyte_e2e.manual.walkthrough import REPOSITORY
from bitebyte_e2e.waiting import DEADLINE_S

_TIMEOUT_S = 4 * DEADLINE_S
"""Enough to build the images."""


class UserShell:
    """`home` holds its programs and their caches."""

    def __init__(self, home: Path, kubeconfig: Path, *, helm: Path, kubectl: Path) -> None:
        self.programs = home / "bin"
        self.programs.mkdir(parents=True)
        (self.programs / "helm").symlink_to(helm)
        (self.programs / "kubectl").symlink_to(kubectl)
        # The make that started the tests would pass on its own command line.
        inherited = {key: value for key, value in os.environ.items() if not key.startswith("MAKE")}
        self.environment = inherited | {
            "HOME": str(home),
            "KUBECONFIG": str(kubeconfig),
            "PATH": f"{self.programs}:{os.environ['PATH']}",
        }

    def run(self, line: str, *, fails: bool = False, folder: Path = REPOSITORY) -> str:
        """Its standard output and standard error."""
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
