"""A backup command that logs an exception does not print the bar's data with it."""

import subprocess
import sys

# In a process of its own, because the command configures logging globally.
PROGRAM = """
import structlog
from bitebyte.cli.backup_options import run_backup_command

async def replay():
    row = "anna" + "@example.org"
    try:
        raise ValueError(len(row))
    except ValueError as error:
        structlog.get_logger().critical("entry.failed", exc_info=error)

run_backup_command(replay, as_json=False)
"""


def test_a_logged_traceback_has_no_local_variables(tmp_path) -> None:
    (program := tmp_path / "replay.py").write_text(PROGRAM)
    shown = subprocess.check_output([sys.executable, program], stderr=subprocess.STDOUT, text=True)
    assert "ValueError: 16" in shown
    assert "anna@example.org" not in shown
