"""A black-box linearizability checker.

A history is linearizable if every operation appears to take effect atomically between its
invocation and its return (Herlihy and Wing, 1990). Linearizability is local, so each object is
checked separately. The search is Wing and Gong's (1993) with Lowe's memoisation ("Testing for
linearizability", 2017): a configuration, meaning the linearized operations and the resulting state,
is never explored twice.

An operation with an unknown outcome may be linearized at any time after its invocation, or never.
Three pruning rules keep that cheap without changing any verdict:

- A configuration is skipped if one was explored with the same definite operations, the same state
  and a subset of its unknown operations, since that one allows every continuation of this one.
- Among identical unknown operations, only the earliest unused one is tried.
- An unknown operation that would not change the state is skipped.

When the search reaches its step limit, the verdict is *undecided*. Tests must treat that as a
failure, because it proves nothing.
"""

import enum
from collections.abc import Hashable, Mapping, Sequence

import msgspec

from bitebyte_simulation.history import Operation, Outcome
from bitebyte_simulation.models import MODELS, Model, ModelError, ModelType

STEPS_MAX = 2_000_000
"""The limit on model steps, and so on memoised configurations, per object: a few seconds' work."""


class Verdict(enum.Enum):
    OK = "ok"
    VIOLATED = "violated"
    UNDECIDED = "undecided"


class Failure(msgspec.Struct, frozen=True, kw_only=True):
    """A short explanation of why a history is not linearizable."""

    culprit: Operation
    """The first operation whose return breaks linearizability. The bug may be earlier."""
    prefix: tuple[Operation, ...]
    """One valid linearization of the history before that return."""
    state: str
    """The state at the end of `prefix`."""

    def __str__(self) -> str:
        shown = self.prefix[-20:]
        left_out = len(self.prefix) - len(shown)
        lines = [
            f"cannot be placed: {self.culprit}",
            f"state before it, in one order: {self.state}",
        ]
        lines += (
            [f"that order ({left_out} earlier ones left out):"] if left_out else ["that order:"]
        )
        lines += [f"  {operation}" for operation in shown]
        return "\n".join(lines)


class CheckResult(msgspec.Struct, frozen=True, kw_only=True):
    """The result of checking the object identified by `model` and `key`."""

    model: str
    key: str
    verdict: Verdict
    order: tuple[Operation, ...] = ()
    """One valid linearization, if the verdict is `OK`."""
    failure: Failure | None = None
    """Set if the verdict is `VIOLATED`, unless the search for the prefix was undecided."""
    steps: int = 0

    def __str__(self) -> str:
        text = f"{self.model} {self.key}: {self.verdict.value} after {self.steps} steps"
        return f"{text}\n{self.failure}" if self.failure else text


def check_history(
    operations: Sequence[Operation],
    models: Mapping[str, ModelType] = MODELS,
    *,
    steps_max: int = STEPS_MAX,
) -> tuple[CheckResult, ...]:
    """Checks each object in the history and returns the results sorted by model and key.

    Raises ModelError for an unknown model or operation.
    """
    by_object: dict[tuple[str, str], list[Operation]] = {}
    for operation in operations:
        by_object.setdefault((operation.model, operation.key), []).append(operation)
    judgements: list[CheckResult] = []
    for (name, _), own in sorted(by_object.items()):
        if name not in models:
            raise ModelError(f"no model is called {name!r}; known are {', '.join(sorted(models))}")
        judgements.append(check_object(own, models[name], steps_max=steps_max))
    return tuple(judgements)


def check_object(
    operations: Sequence[Operation], model_type: ModelType, *, steps_max: int = STEPS_MAX
) -> CheckResult:
    """Checks one object. `steps_max` applies to each of up to log2(operations) + 1 searches."""
    search = _Search(operations, model_type, steps_max)
    verdict = search.run()
    failure = None
    if verdict is Verdict.VIOLATED:
        failure = _explain(operations, model_type, steps_max)
    return CheckResult(
        model=operations[0].model if operations else "",
        key=operations[0].key if operations else "",
        verdict=verdict,
        order=search.order() if verdict is Verdict.OK else (),
        failure=failure,
        steps=search.steps,
    )


def _explain(
    operations: Sequence[Operation], model_type: ModelType, steps_max: int
) -> Failure | None:
    """Finds the earliest return that makes the history non-linearizable.

    Binary search works because every prefix of a linearizable history is linearizable.
    """
    returns = sorted(
        (operation for operation in operations if operation.returned_at is not None),
        key=lambda operation: (operation.returned_at, operation.id),
    )
    good, bad = 0, len(returns)
    best: _Search | None = None
    while good < bad - 1 or best is None:
        middle = (good + bad) // 2
        search = _Search(_history_before(operations, returns, middle), model_type, steps_max)
        match search.run():
            case Verdict.OK:
                good, best = middle, search
            case Verdict.VIOLATED:
                bad = middle
            case Verdict.UNDECIDED:
                return None
        assert bad > 0, "a history in which nothing returned is linearizable"
    return Failure(culprit=returns[bad - 1], prefix=best.order(), state=repr(best.state))


def _history_before(
    operations: Sequence[Operation], returns: Sequence[Operation], count: int
) -> list[Operation]:
    """Returns the history just before `returns[count]`, with pending operations marked unknown."""
    returned = {operation.id for operation in returns[:count]}
    end = returns[count].returned_at
    assert end is not None
    return [
        operation
        if operation.id in returned
        else msgspec.structs.replace(
            operation, outcome=Outcome.UNKNOWN, output=None, returned_at=None
        )
        for operation in operations
        if operation.invoked_at <= end and operation.outcome is not Outcome.DROPPED
    ]


class _Node:
    """An invocation or a return in the linked list of events of definite operations."""

    __slots__ = ("next", "operation", "previous", "return_node", "time")

    def __init__(self, operation: Operation | None, time: int) -> None:
        self.operation = operation
        self.time = time
        self.return_node: _Node | None = None
        """The return that matches this invocation, or None if this node is a return."""
        self.previous: _Node | None = None
        self.next: _Node | None = None

    def lift(self) -> None:
        """Unlinks the invocation and its return from the list."""
        assert self.return_node is not None
        for node in (self, self.return_node):
            assert node.previous is not None
            node.previous.next = node.next
            if node.next is not None:
                node.next.previous = node.previous

    def put_back(self) -> None:
        """Undoes the last `lift`."""
        assert self.return_node is not None
        for node in (self.return_node, self):
            assert node.previous is not None
            node.previous.next = node
            if node.next is not None:
                node.next.previous = node


class _Search:
    """A depth-first search for a linearization.

    Definite operations (those with a known outcome) form a linked list of events and are unlinked
    once linearized. Only an operation invoked before the first remaining return can come next.
    """

    def __init__(
        self, operations: Sequence[Operation], model_type: ModelType, steps_max: int
    ) -> None:
        relevant = [o for o in operations if o.outcome is not Outcome.DROPPED]
        self._model: Model = model_type(relevant)
        self._definite = [o for o in relevant if o.returned_at is not None]
        self._unknown = sorted(
            (o for o in relevant if o.returned_at is None), key=lambda o: (o.invoked_at, o.id)
        )
        self._twins = _earlier_twins(self._unknown)
        self._head = _event_list(self._definite)
        self._bits = {o.id: 1 << place for place, o in enumerate(self._definite)}
        self._steps_max = steps_max
        self.steps = 0
        self.state: Hashable = self._model.initial
        self._placed = 0
        self._spent = 0
        """A bit set of the unknown operations that have been linearized."""
        self._seen: dict[tuple[int, Hashable], list[int]] = {}
        self._path: list[tuple[_Node | int, Hashable]] = []
        """Each linearized operation (a node, or an index if unknown) and its prior state."""

    def order(self) -> tuple[Operation, ...]:
        return tuple(
            self._unknown[what] if isinstance(what, int) else _operation_of(what)
            for what, _ in self._path
        )

    def run(self) -> Verdict:
        """Searches until every definite operation is linearized or no candidates remain."""
        self._is_new()
        node = self._head.next
        unknown = 0
        while self._head.next is not None:
            if self.steps >= self._steps_max:
                return Verdict.UNDECIDED
            if node is not None and node.return_node is not None:
                if self._place(node):
                    node, unknown = self._head.next, 0
                else:
                    node = node.next
                continue
            # This is the first remaining return, so no later invocation can come next. The only
            # candidates left are unknown operations invoked before it.
            assert node is not None, "the last event of a list is a return"
            if unknown < len(self._unknown) and self._unknown[unknown].invoked_at <= node.time:
                if self._spend(unknown):
                    node, unknown = self._head.next, 0
                else:
                    unknown += 1
                continue
            if not self._path:
                return Verdict.VIOLATED
            node, unknown = self._backtrack(node)
        return Verdict.OK

    def _place(self, node: _Node) -> bool:
        """Linearizes a definite operation, if the model allows it and the result is unexplored."""
        operation = _operation_of(node)
        after = self._step(operation)
        if after is None:
            return False
        before, self.state = self.state, after
        self._placed |= self._bits[operation.id]
        if not self._is_new():
            self._placed &= ~self._bits[operation.id]
            self.state = before
            return False
        node.lift()
        self._path.append((node, before))
        return True

    def _spend(self, place: int) -> bool:
        """Linearizes an unknown operation, if it changes the state and the result is unexplored."""
        bit = 1 << place
        twin = self._twins[place]
        if self._spent & bit or (twin is not None and not self._spent & (1 << twin)):
            return False
        after = self._step(self._unknown[place])
        if after is None or after == self.state:
            return False
        before, self.state = self.state, after
        self._spent |= bit
        if not self._is_new():
            self._spent &= ~bit
            self.state = before
            return False
        self._path.append((place, before))
        return True

    def _backtrack(self, at: _Node) -> tuple[_Node, int]:
        """Backtracks by one operation and returns the position at which to resume."""
        what, self.state = self._path.pop()
        if isinstance(what, int):
            # All definite operations were tried before the first unknown one.
            self._spent &= ~(1 << what)
            return at, what + 1
        what.put_back()
        self._placed &= ~self._bits[_operation_of(what).id]
        assert what.next is not None
        return what.next, 0

    def _step(self, operation: Operation) -> Hashable | None:
        self.steps += 1
        return self._model.step(self.state, operation)

    def _is_new(self) -> bool:
        """Memoises the configuration. Returns False if an explored one subsumes it."""
        seen = self._seen.setdefault((self._placed, self.state), [])
        if any(spent & ~self._spent == 0 for spent in seen):
            return False
        seen[:] = [spent for spent in seen if self._spent & ~spent]
        seen.append(self._spent)
        return True


def _operation_of(node: _Node) -> Operation:
    assert node.operation is not None
    return node.operation


def _earlier_twins(unknown: Sequence[Operation]) -> list[int | None]:
    """Returns, for each unknown operation, the index of the previous identical one or None."""
    last: dict[tuple[str, str], int] = {}
    twins: list[int | None] = []
    for place, operation in enumerate(unknown):
        effect = (operation.kind, repr(operation.input))
        twins.append(last.get(effect))
        last[effect] = place
    return twins


def _event_list(operations: Sequence[Operation]) -> _Node:
    """Links all invocations and returns in time order, and returns the sentinel head node.

    On a tie, invocations come first, so that the operations count as concurrent.
    """
    events: list[tuple[int, int, int, _Node]] = []
    for operation in operations:
        assert operation.returned_at is not None
        invocation = _Node(operation, operation.invoked_at)
        invocation.return_node = _Node(operation, operation.returned_at)
        events.append((operation.invoked_at, 0, operation.id, invocation))
        events.append((operation.returned_at, 1, operation.id, invocation.return_node))
    head = previous = _Node(None, 0)
    for _, _, _, node in sorted(events, key=lambda event: event[:3]):
        previous.next, node.previous = node, previous
        previous = node
    return head
