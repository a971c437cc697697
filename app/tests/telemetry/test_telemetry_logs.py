"""All log output of a process, including that of libraries and crashes, has one format."""

import json
import os
import signal
import subprocess
import sys
from pathlib import Path
from textwrap import dedent
from typing import Any

from bitebyte.telemetry.brief_log import render_brief
from bitebyte.telemetry.logs import ERRORS_MAX, FRAMES_MAX, TEXT_CHARACTERS_MAX
from bitebyte_e2e.waiting import DEADLINE_S

PROGRAM = """
    import asyncio, gc, logging, sys, threading, warnings
    from types import SimpleNamespace

    import structlog
    from bitebyte.telemetry.logs import configure_logging

    lines = configure_logging(log_format=sys.argv[1], member="node-1")
    log = structlog.get_logger()
    log.info("node.begins", port=8080)
    lines.follow(SimpleNamespace(term=3, applied_index=17))
    log.warning("other.refused", reason="long " * 1000, term=2)

    def fall(depth):
        if depth:
            fall(depth - 1)
        raise LookupError("no lime\\nrow: hunter2")

    try:
        try:
            fall(50)
        except LookupError as error:
            raise RuntimeError("no drink") from error
    except RuntimeError:
        log.exception("drink.failed")

    async def leave_a_task_alone():
        task = asyncio.create_task(asyncio.to_thread(fall, 0))
        await asyncio.wait([task])

    asyncio.run(leave_a_task_alone())
    gc.collect()
    logging.getLogger("uvicorn.error").info("nobody has to know")
    warnings.warn("this will go")
    thread = threading.Thread(target=fall, args=[0], name="helper")
    thread.start()
    thread.join()
    print(lines.counts)
    raise OSError("the end")
"""


def run_program(log_format: str) -> tuple[list[str], str]:
    """Runs PROGRAM and returns its log lines and its stdout."""
    program = [sys.executable, "-c", dedent(PROGRAM), log_format]
    ended = subprocess.run(program, capture_output=True, text=True, timeout=DEADLINE_S, check=False)
    return ended.stderr.splitlines(), ended.stdout


def test_json_format_writes_one_line_per_event_with_the_members_context() -> None:
    texts, counts = run_program("json")
    assert "hunter2" not in "".join(texts), "library messages may quote secrets"
    lines: list[dict[str, Any]] = [json.loads(text) for text in texts]
    first, other, drink, lonely, warning, thread, crash = lines
    assert list(first) == ["timestamp", "level", "event", "member", "port"]
    assert [line["event"] for line in (first, other, drink)] == [
        "node.begins",
        "other.refused",
        "drink.failed",
    ]
    assert {line["member"] for line in lines} == {"node-1"}
    assert {(line["term"], line["applied_index"]) for line in lines[2:]} == {(3, 17)}
    assert (other["term"], len(other["reason"])) == (2, TEXT_CHARACTERS_MAX)

    assert [line["event"] for line in (lonely, warning)] == ["library.message"] * 2
    assert (lonely["library"], lonely["exception"][0]["type"]) == ("asyncio", "LookupError")
    assert (warning["library"], warning["level"]) == ("py.warnings", "warning")
    assert "this will go" in warning["message"]
    assert (thread["event"], thread["thread"]) == ("thread.crashed", "helper")
    assert (crash["event"], crash["level"]) == ("process.crashed", "critical")
    assert counts.strip() == str({"info": 1, "warning": 2, "error": 2, "critical": 1})


def test_exception_is_logged_as_fields_of_bounded_length() -> None:
    texts, _ = run_program("json")
    (drink,) = [line for line in map(json.loads, texts) if line["event"] == "drink.failed"]
    outer, cause = drink["exception"]
    assert (outer["type"], outer["message"]) == ("RuntimeError", "no drink")
    assert (cause["type"], cause["message"]) == ("LookupError", "no lime")
    assert len(cause["frames"]) == FRAMES_MAX
    assert cause["frames"][-1].endswith(" fall")
    assert len(drink["exception"]) <= ERRORS_MAX


def test_console_format_shows_the_event_its_fields_and_exceptions() -> None:
    texts, _ = run_program("console")
    assert texts[0].split()[1:] == ["[info", "]", "node.begins", "port=8080"]
    assert "RuntimeError: no drink" in texts


def test_the_brief_format_has_one_line_for_each_problem_and_nothing_else() -> None:
    texts, counts = run_program("brief")
    other, drink, lonely, _warning, thread, crash = (text.split(" ", 1)[1] for text in texts)
    assert other.startswith("Warning: other refused: long long")
    assert drink.startswith("Error: drink failed: RuntimeError: no drink (at: <string>:")
    assert "LookupError: no lime (library: asyncio" in lonely
    assert "(thread: helper" in thread
    assert crash.startswith("Error: process crashed: OSError: the end")
    assert counts.startswith("{'info': 1,")


def test_a_brief_line_ends_with_the_hint_and_has_no_control_characters() -> None:
    event = {"level": "warning", "event": "peer.refused_us", "reason": "no\x1b[2J", "hint": "wait"}
    line = render_brief(None, "warning", event | {"peer": "kitchen"})
    assert line[9:] == "Warning: peer refused us: no [2J (peer: kitchen). Wait."


LOGS_TO_BROKEN_STDERR = """
    import contextlib, logging, sys

    import structlog
    from bitebyte.telemetry.logs import configure_logging

    lines = configure_logging(log_format="json", member="node-1")

    def tell():
        structlog.get_logger().error("disk.full")
        logging.getLogger("asyncio").error("the same")

    tell()
    with contextlib.suppress(OSError):
        sys.stderr.close()
    tell()
    print(lines.counts["error"])
"""


def test_logging_does_not_raise_when_stderr_is_unwritable() -> None:
    with Path(os.devnull).open() as unwritable:
        program = [sys.executable, "-c", dedent(LOGS_TO_BROKEN_STDERR)]
        ended = subprocess.run(
            program,
            stdout=subprocess.PIPE,
            stderr=unwritable,
            text=True,
            timeout=DEADLINE_S,
            check=False,
        )
    assert ended.stdout.strip() == "4"


def test_a_crash_in_native_code_leaves_a_traceback(tmp_path: Path) -> None:
    crashing = """
        import ctypes
        from bitebyte.telemetry.logs import configure_logging

        def read_null():
            ctypes.string_at(0)

        configure_logging(log_format="json", member="node-1")
        read_null()
    """
    program = [sys.executable, "-c", dedent(crashing)]
    ended = subprocess.run(
        program, cwd=tmp_path, capture_output=True, text=True, timeout=DEADLINE_S, check=False
    )
    assert ended.returncode == -signal.SIGSEGV
    assert "Fatal Python error: Segmentation fault" in ended.stderr
    assert "in read_null" in ended.stderr
