"""Formats the logs of the operator and its libraries in the same way as a node's logs."""

import faulthandler
import logging
import sys
from types import TracebackType
from typing import Any, Final

import structlog
from structlog.tracebacks import extract
from structlog.typing import EventDict, ExcInfo, Processor, WrappedLogger

from bitebyte_operator.settings import LogFormat, LogLevel
from bitebyte_operator.tracing import trace_labels

log = structlog.get_logger()

TEXT_CHARACTERS_MAX: Final = 1000
"""The maximum length of a field. API server errors can quote a whole object."""
ERRORS_MAX: Final = 4
"""The maximum number of chained exceptions to log."""
FRAMES_MAX: Final = 12
"""The number of innermost stack frames to log for each exception."""
FRAME_FOLDERS: Final = 3
"""The number of trailing path components that identify a frame's file."""


def configure_logs(log_format: LogFormat, log_level: LogLevel, *, operator: str) -> None:
    """Sends logs to standard error, as JSON lines or console text. Call it once, at startup. The
    `operator` field corresponds to `member` in a node's logs."""

    def order_fields(_logger: WrappedLogger, _method: str, event: EventDict) -> EventDict:
        """Puts the common fields first and truncates long strings."""
        ordered = {name: event.pop(name) for name in ("timestamp", "level", "event")}
        ordered["operator"] = operator
        for name, value in event.items():
            ordered[name] = value[:TEXT_CHARACTERS_MAX] if isinstance(value, str) else value
        return ordered

    renderers: list[Processor]
    if log_format == "json":
        exceptions = structlog.processors.ExceptionRenderer(serialize_exception)
        renderers = [exceptions, order_fields, structlog.processors.JSONRenderer()]
    else:
        plain = structlog.dev.plain_traceback
        renderers = [structlog.dev.ConsoleRenderer(exception_formatter=plain)]
    shared: list[Processor] = [
        structlog.contextvars.merge_contextvars,
        _add_trace,
        structlog.stdlib.add_log_level,
        structlog.processors.TimeStamper(fmt="iso", utc=True),
    ]
    handler = logging.StreamHandler(sys.stderr)
    handler.setFormatter(
        structlog.stdlib.ProcessorFormatter(
            processors=[structlog.stdlib.ProcessorFormatter.remove_processors_meta, *renderers],
            foreign_pre_chain=[_name_library, *shared],
        )
    )
    logging.basicConfig(handlers=[handler], level=log_level.upper(), force=True)
    logging.captureWarnings(capture=True)
    for library in ("kopf", "asyncio", "aiohttp"):
        logging.getLogger(library).setLevel(logging.WARNING)
    structlog.configure(
        processors=[*shared, structlog.stdlib.ProcessorFormatter.wrap_for_formatter],
        logger_factory=structlog.stdlib.LoggerFactory(),
        wrapper_class=structlog.stdlib.BoundLogger,
        cache_logger_on_first_use=True,
    )
    sys.excepthook = _log_crash
    if sys.__stderr__ is not None:
        faulthandler.enable(sys.__stderr__)  # A crash in native code bypasses the hook.


def serialize_exception(exc_info: ExcInfo) -> list[dict[str, Any]]:
    """Returns the type, message and stack frames of an exception and its causes."""
    exceptions: list[dict[str, Any]] = []
    waiting = [extract(*exc_info)]
    while waiting and len(exceptions) < ERRORS_MAX:
        for stack in waiting.pop(0).stacks:
            frames = [
                f"{'/'.join(call.filename.split('/')[-FRAME_FOLDERS:])}:{call.lineno} {call.name}"
                for call in stack.frames[-FRAMES_MAX:]
            ]
            # Keep only the first line: libraries quote their input on later lines.
            message = stack.exc_value.partition("\n")[0][:TEXT_CHARACTERS_MAX]
            exceptions.append({"type": stack.exc_type, "message": message, "frames": frames})
            waiting += stack.exceptions
    return exceptions[:ERRORS_MAX]


def _name_library(_logger: WrappedLogger, _method: str, event: EventDict) -> EventDict:
    """Wraps a library's free-form message in a named event, keeping only its first line."""
    library, text = event["_record"].name, event["event"].strip().partition("\n")[0]
    return {**event, "event": "library.message", "library": library, "message": text}


def _log_crash(
    kind: type[BaseException], error: BaseException, traceback: TracebackType | None
) -> None:
    log.critical("process.crashed", exc_info=(kind, error, traceback))


def _add_trace(_logger: WrappedLogger, _method: str, event: EventDict) -> EventDict:
    """Adds the current reconciliation's trace and span ids."""
    event.update(trace_labels())
    return event
