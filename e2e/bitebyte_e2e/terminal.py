"""A pseudo-terminal, for programs that read keys or depend on job control."""

import contextlib
import os
import re
import termios
import threading
import tty
from pathlib import Path
from typing import Any

AS_CONTROLLING_TERMINAL = ("setsid", "--ctty")
"""A command prefix that starts a session on standard input, as a terminal window does."""
_CONTROLS = re.compile(r"\x1b\[[\d;?]*[A-Za-z]|\r")


def plain_text(output: Path) -> str:
    """Returns a program's saved output without cursor movements."""
    return _CONTROLS.sub("", output.read_text(errors="replace"))


class Terminal:
    """Appends everything that it displays to `output`. Close it after its program has exited."""

    def __init__(self, output: Path) -> None:
        self._master, self._slave = os.openpty()
        self.streams: dict[str, Any] = dict.fromkeys(("stdin", "stdout", "stderr"), self._slave)
        """Arguments for `subprocess.Popen`."""
        output.touch()
        threading.Thread(target=self._copy, args=(output,), daemon=True).start()

    @property
    def is_in_line_mode(self) -> bool:
        """Whether input is echoed and read in lines, as a shell expects to find it."""
        flags = termios.ICANON | termios.ECHO
        return termios.tcgetattr(self._master)[tty.LFLAG] & flags == flags

    def type(self, keys: str) -> None:
        os.write(self._master, keys.encode())

    def close(self) -> None:
        os.close(self._slave)

    def _copy(self, output: Path) -> None:
        # Linux reports the end of a terminal's output as EIO.
        with output.open("ab", buffering=0) as log, contextlib.suppress(OSError):
            while shown := os.read(self._master, 4096):
                log.write(shown)
        os.close(self._master)
