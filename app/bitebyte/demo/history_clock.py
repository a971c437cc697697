"""The clock that lets a new demo cluster live through two weeks of sales in a few seconds.

Log time never goes back and the API cannot backdate, so the cluster starts in the past instead. The
demo writes a time to a file, and its nodes (`cli/demo_node.py`) use it as their wall clock. Once
the demo removes the file, they use the system clock.
"""

import contextlib
from pathlib import Path

from bitebyte.service.kernel.clock import SystemClock


class HistoryClock(SystemClock):
    """A wall clock that all processes of one demo share. It stands still while it is set."""

    def __init__(self, data_dir: Path) -> None:
        self._path = data_dir / "history-clock"
        self._is_released = False

    def now_ms(self) -> int:
        if not self._is_released:
            with contextlib.suppress(FileNotFoundError):
                return int(self._path.read_bytes())
        # A node that has reached the present never reads the file again.
        self._is_released = True
        return super().now_ms()

    def set(self, at_ms: int) -> None:
        """Raises OSError. The write is atomic but not synced, since there are hundreds."""
        draft = self._path.with_suffix(".new")
        draft.write_text(str(at_ms), encoding="ascii")
        draft.replace(self._path)

    def release(self) -> None:
        """Moves every node to the present."""
        self._path.unlink(missing_ok=True)
