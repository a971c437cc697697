"""Reads single key presses from the demo's terminal."""

import contextlib
import os
import select
import termios
import tty
from typing import Any

_READ_BYTES_MAX = 4096
"""The size of a terminal's input buffer."""


def is_in_background(fd: int) -> bool:
    """Returns whether another job, such as the shell, currently owns this terminal."""
    try:
        return os.tcgetpgrp(fd) != os.getpgrp()
    except OSError:
        return False  # It is not this process's controlling terminal, so it has no job control.


class Keyboard:
    """A terminal's keyboard. It is left alone while the demo is in the background, where the kernel
    would suspend the demo for using it. It is polled, because no signal announces `fg`."""

    def __init__(self, fd: int) -> None:
        self._fd = fd
        self._saved_mode: list[Any] | None = None

    def read(self) -> str:
        """Returns the keys pressed since the last call, without waiting."""
        with contextlib.suppress(OSError, termios.error):  # The terminal may have been closed.
            if not is_in_background(self._fd):
                self._leave_line_mode()
                if select.select([self._fd], [], [], 0)[0]:
                    return os.read(self._fd, _READ_BYTES_MAX).decode(errors="ignore")
        return ""

    def restore(self) -> None:
        """Restores the terminal's mode, and keeps unread keys from reaching the shell."""
        if self._saved_mode is not None and not is_in_background(self._fd):
            with contextlib.suppress(termios.error):
                termios.tcsetattr(self._fd, termios.TCSAFLUSH, self._saved_mode)

    def _leave_line_mode(self) -> None:
        # Checked on every read, because the shell resets the mode after Ctrl-Z.
        mode = termios.tcgetattr(self._fd)
        if mode[tty.LFLAG] & termios.ICANON:
            self._saved_mode = mode
            tty.setcbreak(self._fd)
