"""Renders log events for a bar's owner, who reads them in the terminal of `bitebyte serve`."""

import time
from typing import Final

from structlog import DropEvent
from structlog.typing import EventDict, WrappedLogger

RECOVERIES: Final = frozenset({"database.answers_again", "node.writes_again", "peer.connected"})
"""Informational events that are shown, because they end a problem that was shown."""

ANNOUNCED: Final = frozenset(
    {
        "database.restarting",
        "node.address_taken",
        "node.refused",
        "node.stopped_by_damage",
        "node.waits_for_room",
    }
)
"""Events that are hidden, because `main/process.py` follows each with a notice to the owner."""

_LABELS: Final = {"warning": "Warning: ", "error": "Error: ", "critical": "Error: "}
_OMITTED: Final = frozenset(
    {"timestamp", "level", "event", "member", "term", "applied_index", "trace_id", "span_id"}
)


def render_brief(_logger: WrappedLogger, _method: str, event: EventDict) -> str:
    """Formats a problem as one readable line, in local time. Drops routine events."""
    name, label = event["event"], _LABELS.get(event["level"], "")
    if name in ANNOUNCED or not (label or name in RECOVERIES):
        raise DropEvent
    fields = {key: value for key, value in event.items() if key not in _OMITTED}
    causes = [str(fields.pop(key)) for key in ("reason", "message") if key in fields]
    errors = fields.pop("exception", [])
    if errors and "reason" not in event and event["level"] != "warning":
        # An unexplained error is a bug, and its report needs the location.
        causes.append(f"{errors[0]['type']}: {errors[0]['message']}")
        fields.update(("at", frame) for frame in errors[0]["frames"][-1:])
    hint = str(fields.pop("hint", ""))
    line = f"{time.strftime('%H:%M:%S')} {label}" + ": ".join([_words(name), *causes])
    if fields:
        line += f" ({', '.join(f'{_words(key)}: {value}' for key, value in fields.items())})"
    if hint:
        line += f". {hint[0].upper()}{hint[1:]}."
    # A reason may quote another machine, which must not be able to control the terminal.
    return "".join(one if one.isprintable() else " " for one in line)


def _words(name: str) -> str:
    return name.replace(".", " ").replace("_", " ")
