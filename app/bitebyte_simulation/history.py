"""Operation histories, which are the linearizability checker's input, and their JSONL format.

Each operation has an invocation and at most one outcome. A file has one event per line, in order:

    {"event":"invoke","time":10,"client":1,"op":7,"model":"stock","key":"gin","kind":"reserve","input":2}
    {"event":"ok","time":25,"op":7,"output":null}

`event` is invoke, ok, refused, unknown or dropped. Times are integers from one clock, in any unit.
Events with equal times count as concurrent, so a recorder should give each a distinct time. An
operation with no outcome by the end of the file is unknown. Simulated runs, tests with real
processes and external tools share this format.
"""

import enum
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import TextIO

import msgspec

Value = int | str | Sequence[int | str | None] | Mapping[str, int] | None
"""An operation's input or output. Each model defines which shapes it accepts."""


class Outcome(enum.Enum):
    OK = "ok"
    """The operation took effect exactly once, between its invocation and its return."""
    REFUSED = "refused"
    """The state machine refused the operation before it returned, leaving the state unchanged."""
    UNKNOWN = "unknown"
    """The operation may take effect at any time after its invocation, or never."""
    DROPPED = "dropped"
    """The operation was never proposed, so it had no effect and reveals nothing about the state."""


class Operation(msgspec.Struct, frozen=True, kw_only=True):
    """A client operation. `model` and `key` identify the object that it acts on."""

    id: int
    client: int
    model: str
    key: str
    kind: str
    input: Value = None
    output: Value = None
    outcome: Outcome = Outcome.UNKNOWN
    invoked_at: int
    returned_at: int | None = None
    """None if the outcome is unknown, in which case the operation stays open for ever."""

    def __str__(self) -> str:
        until = "..." if self.returned_at is None else str(self.returned_at)
        answer = self.outcome.value
        if self.outcome is Outcome.OK and self.output is not None:
            answer = f"ok {self.output}"
        asked = "" if self.input is None else f" {self.input}"
        return (
            f"[{self.invoked_at}..{until}] client {self.client}: op {self.id} "
            f"{self.kind} {self.key}{asked} -> {answer}"
        )


class HistoryError(Exception):
    """The text is not a valid history. The message gives the line number and the problem."""


class _Event(msgspec.Struct, omit_defaults=True, forbid_unknown_fields=True, kw_only=True):
    event: str
    time: int
    op: int
    client: int | None = None
    model: str = ""
    key: str = ""
    kind: str = ""
    input: Value = None
    output: Value = None


class History:
    """Records operations during a run. Not thread-safe.

    Times come from `clock` and are made strictly increasing, so events are totally ordered. With
    `stream`, each event is written immediately, so a crashed recorder still leaves a valid history.
    """

    def __init__(self, clock: Callable[[], int], stream: TextIO | None = None) -> None:
        self._clock = clock
        self._stream = stream
        self._time = -1
        self._operations: dict[int, Operation] = {}

    def invoke(self, client: int, model: str, key: str, kind: str, input: Value = None) -> int:
        """Records an invocation and returns its id. Call it just before sending the request."""
        op = len(self._operations) + 1
        time = self._now()
        self._operations[op] = Operation(
            id=op, client=client, model=model, key=key, kind=kind, input=input, invoked_at=time
        )
        self._write(
            _Event(
                event="invoke",
                time=time,
                op=op,
                client=client,
                model=model,
                key=key,
                kind=kind,
                input=input,
            )
        )
        return op

    def end(self, op: int, outcome: Outcome, output: Value = None) -> None:
        """Records an operation's outcome, at most once. `UNKNOWN` leaves the operation open."""
        operation = self._operations[op]
        assert operation.returned_at is None, f"operation {op} ended twice"
        time = self._now()
        self._operations[op] = _ended(operation, outcome, output, time)
        self._write(_Event(event=outcome.value, time=time, op=op, output=output))

    @property
    def operations(self) -> tuple[Operation, ...]:
        """All operations, in invocation order."""
        return tuple(self._operations.values())

    def _now(self) -> int:
        self._time = max(self._time + 1, self._clock())
        return self._time

    def _write(self, event: _Event) -> None:
        if self._stream is not None:
            self._stream.write(msgspec.json.encode(event).decode() + "\n")


def read_history(lines: Iterable[str]) -> tuple[Operation, ...]:
    """Parses a JSONL history and returns its operations in invocation order.

    Raises HistoryError for a malformed line, a duplicate outcome, or an outcome that has no
    invocation or precedes it.
    """
    decoder = msgspec.json.Decoder(_Event)
    operations: dict[int, Operation] = {}
    ended: set[int] = set()
    for number, line in enumerate(lines, 1):
        if not line.strip():
            continue
        try:
            event = decoder.decode(line)
        except msgspec.DecodeError as error:
            raise HistoryError(f"line {number}: {error}") from None
        if event.event == "invoke":
            if event.op in operations or event.client is None or not event.kind:
                raise HistoryError(f"line {number}: op {event.op} is incomplete or invoked twice")
            operations[event.op] = _invoked(event, event.client)
            continue
        operation = operations.get(event.op)
        if operation is None or event.op in ended or event.time < operation.invoked_at:
            raise HistoryError(f"line {number}: op {event.op} is not open")
        try:
            outcome = Outcome(event.event)
        except ValueError:
            raise HistoryError(f"line {number}: no event is called {event.event!r}") from None
        ended.add(event.op)
        operations[event.op] = _ended(operation, outcome, event.output, event.time)
    return tuple(sorted(operations.values(), key=lambda operation: operation.invoked_at))


def write_history(operations: Iterable[Operation]) -> Iterator[str]:
    """Yields JSONL lines, without newlines, in time order. On a tie, invocations come first."""
    events: list[tuple[int, int, _Event]] = []
    for operation in operations:
        events.append((operation.invoked_at, 0, _invocation(operation)))
        if operation.returned_at is not None:
            end = _Event(
                event=operation.outcome.value,
                time=operation.returned_at,
                op=operation.id,
                output=operation.output,
            )
            events.append((operation.returned_at, 1, end))
    for _, _, event in sorted(events, key=lambda item: item[:2]):
        yield msgspec.json.encode(event).decode()


def _invocation(operation: Operation) -> _Event:
    return _Event(
        event="invoke",
        time=operation.invoked_at,
        op=operation.id,
        client=operation.client,
        model=operation.model,
        key=operation.key,
        kind=operation.kind,
        input=operation.input,
    )


def _invoked(event: _Event, client: int) -> Operation:
    return Operation(
        id=event.op,
        client=client,
        model=event.model,
        key=event.key,
        kind=event.kind,
        input=event.input,
        invoked_at=event.time,
    )


def _ended(operation: Operation, outcome: Outcome, output: Value, time: int) -> Operation:
    if outcome is Outcome.UNKNOWN:
        return operation
    return msgspec.structs.replace(operation, outcome=outcome, output=output, returned_at=time)
