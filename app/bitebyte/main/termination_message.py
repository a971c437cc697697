"""Tells Kubernetes why the node exits. The operator quotes this in the BarCluster's status."""

import contextlib
from pathlib import Path
from typing import Final

TERMINATION_LOG: Final = Path("/dev/termination-log")


def write_termination_message(text: str) -> None:
    """Does nothing outside Kubernetes, where the file does not exist."""
    with contextlib.suppress(OSError), TERMINATION_LOG.open("r+", encoding="utf-8") as file:
        file.write(text)
