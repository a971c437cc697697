"""A program that has used the backup store exits cleanly."""

import subprocess
import sys
from pathlib import Path

from bitebyte_e2e.waiting import DEADLINE_S

WITH_A_LATE_THREAD = """
import asyncio, sys, time
from bitebyte.backup.store import is_begun

class Loop(asyncio.SelectorEventLoop):
    def _write_to_self(self):
        super()._write_to_self()
        for _ in range(300):
            time.sleep(0.001)

Loop().run_until_complete(is_begun(sys.argv[1]))
"""


def test_store_thread_that_outlives_the_loop_does_not_abort_the_program(tmp_path: Path) -> None:
    command = [sys.executable, "-c", WITH_A_LATE_THREAD, tmp_path]
    assert subprocess.run(command, check=False, cwd=tmp_path, timeout=DEADLINE_S).returncode == 0
