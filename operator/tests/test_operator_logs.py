"""The operator's log lines have the same format as a node's."""

import json
import subprocess
import sys
from pathlib import Path
from textwrap import dedent

from bitebyte_e2e.waiting import DEADLINE_S

PROGRAM = """
    import logging
    import structlog
    from bitebyte_operator.logs import configure_logs

    configure_logs("json", "info", operator="operator-0")
    structlog.contextvars.bind_contextvars(namespace="bar", barcluster="night-owl", reconcile=4)
    log = structlog.get_logger()
    log.info("step.begun", step="AddLearner")
    try:
        {}["pod"]
    except KeyError:
        log.exception("pass.broken")
        logging.getLogger("kopf.objects").exception("Handler failed: " + "x" * 5000)
    raise ValueError("no such key\\nkey: hunter2")
"""
NATIVE_CRASH = """
    import ctypes
    from bitebyte_operator.logs import configure_logs

    def read_null():
        ctypes.string_at(0)

    configure_logs("json", "info", operator="operator-0")
    read_null()
"""


def test_every_log_line_names_the_barcluster_and_reconciliation_even_from_libraries() -> None:
    ended = subprocess.run(
        [sys.executable, "-c", dedent(PROGRAM)],
        capture_output=True,
        text=True,
        timeout=DEADLINE_S,
        check=False,
    )
    assert "hunter2" not in ended.stderr
    begun, broken, library, crash = (json.loads(line) for line in ended.stderr.splitlines())
    for line in (begun, broken, library, crash):
        whose = (line["operator"], line["namespace"], line["barcluster"], line["reconcile"])
        assert whose == ("operator-0", "bar", "night-owl", 4)
    assert (begun["event"], begun["step"]) == ("step.begun", "AddLearner")
    assert (broken["level"], broken["exception"][0]["type"]) == ("error", "KeyError")
    assert (library["event"], library["library"]) == ("library.message", "kopf.objects")
    assert len(library["message"]) == 1000
    assert (crash["event"], crash["exception"][0]["message"]) == ("process.crashed", "no such key")
    assert library["exception"][0]["frames"] == ["<string>:11 <module>"]


def test_a_crash_in_native_code_leaves_a_traceback(tmp_path: Path) -> None:
    program = [sys.executable, "-c", dedent(NATIVE_CRASH)]
    ended = subprocess.run(program, cwd=tmp_path, capture_output=True, text=True, check=False)
    assert "Fatal Python error: Segmentation fault" in ended.stderr
    assert "in read_null" in ended.stderr
