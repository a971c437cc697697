"""Terminal output: scrolling messages, with live status lines below them."""

import contextlib
from collections.abc import Callable, Sequence
from typing import TextIO

from bitebyte.demo.messages import StatusLine

ERASE_LINE = "\x1b[2K"
UP = "\x1b[{}F"


class Screen:
    """Writes messages and status lines to a stream.

    On a terminal the status lines are redrawn in place. Otherwise a status line is printed only
    when its gist changes, so that a log stays readable and a background job does not erase the
    shell's prompt. Output to a closed terminal or pipe is dropped, so it cannot abort a shutdown.
    """

    def __init__(
        self,
        out: TextIO,
        *,
        is_terminal: bool,
        columns: Callable[[], int],
        is_in_background: Callable[[], bool] = lambda: False,
    ) -> None:
        self._out = out
        self._is_terminal = is_terminal
        self._columns = columns
        self._shown: tuple[StatusLine, ...] = ()
        self._is_in_background = is_in_background
        self._drawn_count = 0

    @property
    def _can_redraw(self) -> bool:
        return self._is_terminal and not self._is_in_background()

    def say(self, text: str) -> None:
        """Prints a message above the status lines."""
        self._erase_status()
        self._write(text + "\n")
        self._draw_status()
        self._flush()

    def show(self, lines: Sequence[StatusLine]) -> None:
        """Replaces the status lines."""
        self._erase_status()
        if self._can_redraw:
            self._shown = tuple(lines)
            self._draw_status()
        else:
            known = {line.gist for line in self._shown}
            for line in lines:
                if line.gist not in known:
                    self._write(line.text + "\n")
            self._shown = tuple(lines)
        self._flush()

    def _write(self, text: str) -> None:
        with contextlib.suppress(OSError):
            self._out.write(text)

    def _flush(self) -> None:
        with contextlib.suppress(OSError):
            self._out.flush()

    def _erase_status(self) -> None:
        count, self._drawn_count = self._drawn_count, 0
        if count and self._can_redraw:
            self._write(UP.format(count) + f"{ERASE_LINE}\n" * count + UP.format(count))

    def _draw_status(self) -> None:
        if self._can_redraw:
            self._drawn_count = len(self._shown)
            # A line that wrapped would take two rows, and the next redraw would miss one.
            width = max(20, self._columns() - 1)
            self._write("".join(f"{_fit(line.text, width)}\n" for line in self._shown))


def _fit(text: str, width: int) -> str:
    """Drops whole fields from the end, because part of a pid would name another process."""
    while len(text) > width and "  " in text:
        text = text.rpartition("  ")[0]
    return text[:width]
