"""Configures structured logging, as JSON, as coloured console output or as brief messages."""

import contextlib
import faulthandler
import logging
import sys
import threading
from types import TracebackType
from typing import Any, Final, Literal, Protocol, TextIO, cast

import structlog
from structlog.tracebacks import Stack, extract
from structlog.typing import EventDict, ExcInfo, Processor, WrappedLogger

from bitebyte.telemetry.brief_log import render_brief
from bitebyte.telemetry.tracing import trace_labels

LEVELS: Final = ("info", "warning", "error", "critical")

TEXT_CHARACTERS_MAX: Final = 1000
"""The maximum length of a field. A library's error message may quote input of any size."""

ERRORS_MAX: Final = 4
"""The maximum number of exceptions logged from one chain of causes."""

FRAMES_MAX: Final = 12
"""The number of innermost frames kept per exception. The outer ones are framework code."""

FRAME_FOLDERS: Final = 3
"""The number of trailing path components that identify a source file."""

log = structlog.get_logger()


class Position(Protocol):
    """A member's position in the log. It is read for every log line, so reading must be cheap."""

    @property
    def term(self) -> int: ...

    @property
    def applied_index(self) -> int: ...


class LogLines:
    """The structlog processors that add the member's details to log lines and count the lines."""

    def __init__(self, member: str) -> None:
        self.counts: Final = dict.fromkeys(LEVELS, 0)
        self._member = member
        self._position: Position | None = None

    def follow(self, position: Position | None) -> None:
        """Adds the term and applied index of `position` to subsequent log lines."""
        self._position = position

    def count(self, _logger: WrappedLogger, _method: str, event: EventDict) -> EventDict:
        self.counts[event["level"]] = self.counts.get(event["level"], 0) + 1
        return event

    def place(self, _logger: WrappedLogger, _method: str, event: EventDict) -> EventDict:
        """Puts the common fields first and truncates long strings."""
        placed = {name: event.pop(name) for name in ("timestamp", "level", "event")}
        placed["member"] = self._member
        if self._position is not None:
            placed["term"] = self._position.term
            placed["applied_index"] = self._position.applied_index
        for name, value in event.items():
            placed[name] = value[:TEXT_CHARACTERS_MAX] if isinstance(value, str) else value
        return placed


class _LossyStream:
    """Discards output if the disk is full or the pipe is closed, so that logging never raises."""

    def __init__(self, stream: TextIO) -> None:
        self._stream = stream

    def write(self, text: str) -> int:
        with contextlib.suppress(OSError, ValueError):  # a closed stream raises ValueError
            self._stream.write(text)
        return len(text)

    def flush(self) -> None:
        with contextlib.suppress(OSError, ValueError):
            self._stream.flush()


def configure_logging(*, log_format: Literal["brief", "console", "json"], member: str) -> LogLines:
    """Sends all logs to stderr, including library logs and crashes. Call it once, at startup."""
    lines = LogLines(member)
    # sys.stderr is None if it was closed before the process started.
    stream = cast("TextIO", _LossyStream(sys.stderr or sys.stdout))
    renderers: list[Processor]
    told = structlog.processors.ExceptionRenderer(tell_exception)
    if log_format == "json":
        renderers = [told, lines.place, structlog.processors.JSONRenderer()]
    elif log_format == "brief":
        renderers = [told, lines.place, render_brief]
    else:
        plain = structlog.dev.plain_traceback
        colors = sys.stderr.isatty()
        renderers = [structlog.dev.ConsoleRenderer(colors=colors, exception_formatter=plain)]
    shared: list[Processor] = [
        structlog.contextvars.merge_contextvars,
        _add_trace,
        structlog.processors.add_log_level,
        structlog.processors.TimeStamper(fmt="iso", utc=True),
        lines.count,
    ]
    structlog.configure(
        processors=[*shared, *renderers],
        wrapper_class=structlog.make_filtering_bound_logger(logging.INFO),
        logger_factory=structlog.WriteLoggerFactory(stream),
        cache_logger_on_first_use=True,
    )
    _take_over_libraries(stream, shared, renderers)
    sys.excepthook = _tell_crash
    threading.excepthook = _tell_thread_crash
    if sys.__stderr__ is not None:
        faulthandler.enable(sys.__stderr__)  # A crash in native code bypasses both hooks.
    return lines


def tell_exception(exc_info: ExcInfo) -> list[dict[str, Any]]:
    """Returns the type, message and stack frames of the exception and of its causes."""
    told: list[dict[str, Any]] = []
    waiting = [extract(*exc_info)]
    while waiting and len(told) < ERRORS_MAX:
        for stack in waiting.pop(0).stacks:
            told.append(_tell_stack(stack))
            waiting += stack.exceptions
    return told[:ERRORS_MAX]


def _tell_stack(stack: Stack) -> dict[str, Any]:
    return {
        "type": stack.exc_type,
        # Keep only the first line, because libraries quote rows or request bodies after it.
        "message": stack.exc_value.partition("\n")[0][:TEXT_CHARACTERS_MAX],
        "frames": [
            f"{'/'.join(frame.filename.split('/')[-FRAME_FOLDERS:])}:{frame.lineno} {frame.name}"
            for frame in stack.frames[-FRAMES_MAX:]
        ],
    }


def _take_over_libraries(
    stream: TextIO, shared: list[Processor], renderers: list[Processor]
) -> None:
    """Routes the standard `logging` module and Python's warnings through structlog."""
    handler = logging.StreamHandler(stream)
    handler.setFormatter(
        structlog.stdlib.ProcessorFormatter(
            foreign_pre_chain=[_name_library, *shared],
            processors=[structlog.stdlib.ProcessorFormatter.remove_processors_meta, *renderers],
        )
    )
    logging.basicConfig(handlers=[handler], level=logging.WARNING, force=True)
    logging.captureWarnings(capture=True)


def _name_library(_logger: WrappedLogger, _method: str, event: EventDict) -> EventDict:
    """Logs a library's text as `library.message`, dropping later lines, which may quote data."""
    library, text = event["_record"].name, event["event"].strip().partition("\n")[0]
    return {**event, "event": "library.message", "library": library, "message": text}


def _add_trace(_logger: WrappedLogger, _method: str, event: EventDict) -> EventDict:
    """Adds the trace and span ids if the current request is sampled."""
    event.update(trace_labels() or {})
    return event


def _tell_crash(
    kind: type[BaseException], error: BaseException, traceback: TracebackType | None
) -> None:
    log.critical("process.crashed", exc_info=(kind, error, traceback))


def _tell_thread_crash(crash: threading.ExceptHookArgs) -> None:
    name = crash.thread.name if crash.thread is not None else ""
    log.critical("thread.crashed", thread=name, exc_info=crash.exc_value)
