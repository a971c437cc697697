"""Computes derived views, and reuses whatever a change has left alone.

A *view* is a pure, module-level function of a `BarState`. The state records the tables and the
other views that it reads, so no view declares a key and nothing invalidates one. Requests share a
view's result, so nobody may change it.
"""

import sys
import threading
from array import array
from collections.abc import Callable, Hashable, Iterable, Iterator, Mapping, Sequence
from typing import Any, Final, NamedTuple, Protocol, override

from bitebyte.domain.kernel.entity import Entity, Key

Tables = Mapping[str, Mapping[str, Any]]
"""Rows by kind, and by the last part of their key. A table is replaced, never changed."""

_ANY_KEY: Final = "any key"
_IS_EMPTY: Final = "is empty"
"""These two stand for what iterating over a dictionary, and testing it, depend on."""

_HASH_MASK: Final = 2**30 - 1
"""Python handles integers of up to 30 bits fastest."""

_ITEM_BYTES: Final = 512
"""The usual size of one result of `each`, with the record of its reads."""


class _Item(NamedTuple):
    item: object
    reads: Sequence[int]
    """The `_fingerprints` of the keys that it looked up."""
    result: Any


class _Items(NamedTuple):
    """The outcome of one `BarState.each`."""

    inputs: Sequence[Any]
    by_id: Mapping[Any, _Item]


class _Result(NamedTuple):
    arguments: tuple[Any, ...]
    value: Any
    reads: Mapping[Any, tuple[tuple[Any, ...], object]]
    """The arguments and the value of each table or view that it read, in that order."""
    tables: Tables
    """The tables that it depends on, directly or through other views."""
    items: Mapping[object, _Items]
    size_bytes: int


class Results:
    """The latest result of each view of one bar. Threads share it."""

    def __init__(self) -> None:
        self.by_view = dict[object, _Result]()
        self.locks = dict[object, threading.Lock]()

    @property
    def size_bytes(self) -> int:
        """An estimate. A result that is large apart from its items defines `__sizeof__`."""
        return sum(result.size_bytes for result in list(self.by_view.values()))


class BarState:
    """One bar's rows at one log index, as one view reads them. It is also a domain `View`."""

    def __init__(
        self, bar_id: str, tables: Tables, results: Results, before: _Result | None = None
    ) -> None:
        self.bar_id = bar_id
        self._all_tables, self._results, self._before = tables, results, before
        self._reads = dict[Any, tuple[tuple[Any, ...], object]]()
        self._tables = dict[str, Mapping[str, Any]]()
        self._items = dict[object, _Items]()

    def rows[E: Entity](self, kind: type[E]) -> Mapping[str, E]:
        """Returns the bar's rows of a kind by id, in no order."""
        return self._table(kind.KIND)

    def get(self, key: Key) -> Entity | None:
        return self._table(key.kind).get(key.parts[-1])

    def is_loaded(self, key: Key) -> bool:
        return key.kind in self._all_tables

    def _table(self, kind: str) -> Mapping[str, Any]:
        if kind not in self._reads:
            self._tables[kind] = table = self._all_tables[kind]
            self._reads[kind] = ((), table)
        return self._tables[kind]

    def view[*Args, T](self, view: Callable[[BarState, *Args], T], *arguments: *Args) -> T:
        """Returns a view's result. Only the one for the latest arguments is kept. A result that
        equals the previous one stops the change from spreading, so return a sequence, not a
        dictionary, if order matters."""
        result = self.current(view, arguments) or self._updated(view, arguments)
        assert self._reads.setdefault(view, (arguments, result.value))[0] == arguments
        self._tables.update(result.tables)
        return result.value

    def current(self, view: object, arguments: tuple[Any, ...]) -> _Result | None:
        """Returns the view's result if none of its tables has changed. It computes nothing."""
        result = self._results.by_view.get(view)
        if result is None or result.arguments != arguments:
            return None
        is_current = all(self._all_tables[kind] is rows for kind, rows in result.tables.items())
        return result if is_current else None

    def _updated(self, view: Callable[..., Any], arguments: tuple[Any, ...]) -> _Result:
        assert "<" not in view.__qualname__, "a local function would add a result at every call"
        # Views form no cycle, so these locks cannot deadlock.
        with self._results.locks.setdefault(view, threading.Lock()):
            if result := self.current(view, arguments):
                return result
            before = self._results.by_view.get(view)
            state = BarState(self.bar_id, self._all_tables, self._results)
            if before and before.arguments == arguments and state._reads_the_same(before):
                result = before._replace(tables=state._tables)
            else:
                state = BarState(self.bar_id, self._all_tables, self._results, before)
                value = view(state, *arguments)
                if before and before.value == value:
                    value = before.value
                item_count = sum(len(items.by_id) for items in state._items.values())
                size = sys.getsizeof(value) + item_count * _ITEM_BYTES
                result = _Result(arguments, value, state._reads, state._tables, state._items, size)
            self._results.by_view[view] = result
            return result

    def _reads_the_same(self, before: _Result) -> bool:
        return all(
            value is (self._table(read) if isinstance(read, str) else self.view(read, *arguments))
            for read, (arguments, value) in before.reads.items()
        )

    def each[K, I, *Inputs, R](
        self, compute: Callable[[I, *Inputs], R], items: Mapping[K, I], *inputs: *Inputs
    ) -> dict[K, R]:
        """Returns `compute(item, *inputs)` by id, and reuses the results of this view's previous
        run. An item depends on only those entries of a `dict` input that it looks up, and on the
        whole of any other input. `compute` is a pure, module-level function."""
        assert compute not in self._items, "a view uses each function once"
        before = self._before and self._before.items.get(compute)
        changed = before and _changes(before.inputs, inputs)
        known = before.by_id if before and changed is not None else {}
        read_keys, by_id = [set[Hashable]() for _ in inputs], dict[K, _Item]()
        recorded: Any = [
            _Recorded(x, keys) if isinstance(x, dict) else x
            for x, keys in zip(inputs, read_keys, strict=True)
        ]
        for key, item in items.items():
            old = known.get(key)
            is_same = old is not None and (old.item is item or old.item == item)
            if old and is_same and (not changed or changed.isdisjoint(old.reads)):
                by_id[key] = old
                continue
            for keys in read_keys:
                keys.clear()
            result = compute(item, *recorded)  # pyright: ignore[reportArgumentType]  as `inputs`
            if (old := before and before.by_id.get(key)) and old.result == result:
                result = old.result
            by_id[key] = _Item(item, array("I", _fingerprints(read_keys)), result)
        self._items[compute] = _Items(inputs, by_id)
        return {key: item.result for key, item in by_id.items()}


class Each(Protocol):
    """`BarState.each`, or `each_afresh` for code that also runs outside of a view."""

    def __call__[K, I, *Inputs, R](
        self, compute: Callable[[I, *Inputs], R], items: Mapping[K, I], *inputs: *Inputs
    ) -> dict[K, R]: ...


def each_afresh[K, I, *Inputs, R](
    compute: Callable[[I, *Inputs], R], items: Mapping[K, I], *inputs: *Inputs
) -> dict[K, R]:
    return {key: compute(item, *inputs) for key, item in items.items()}


def _fingerprints(keys_by_input: Iterable[Iterable[Hashable]]) -> list[int]:
    """Hashes each key with its input's place, so that a bottle's name and its label are different
    reads. Hashes take less memory than keys, and a collision only costs a recomputation."""
    return [(hash(key) + at) & _HASH_MASK for at, keys in enumerate(keys_by_input) for key in keys]


def _changes(before: Sequence[Any], after: Sequence[Any]) -> set[int] | None:
    """Returns the `_fingerprints` of the keys that differ in any dictionary, or None if another
    input differs."""
    changed = list[Iterable[Hashable]]()
    for old, new in zip(before, after, strict=True):
        if old is not new and type(old) is dict and type(new) is dict:
            changed.append(_differing_keys(old, new))  # pyright: ignore[reportUnknownArgumentType]  by id
        elif old is new or old == new:
            changed.append(())
        else:
            return None
    return set(_fingerprints(changed))


def _differing_keys(
    old: Mapping[Hashable, object], new: Mapping[Hashable, object]
) -> set[Hashable]:
    keys = old.keys() ^ new.keys()
    keys.update(key for key, x in new.items() if (y := old.get(key)) is not x and y != x)
    if keys:
        keys.add(_ANY_KEY)
    if bool(old) != bool(new):
        keys.add(_IS_EMPTY)
    return keys


class _Recorded(Mapping[Hashable, Any]):
    """A dictionary that adds each key that is looked up to `read_keys`."""

    def __init__(self, entries: Any, read_keys: set[Hashable]) -> None:
        self._entries: Mapping[Hashable, Any] = entries
        self._note = read_keys.add

    @override
    def __getitem__(self, key: Hashable) -> Any:
        self._note(key)
        return self._entries[key]

    @override
    def get(self, key: Hashable, default: Any = None) -> Any:
        self._note(key)
        return self._entries.get(key, default)

    @override
    def __contains__(self, key: object) -> bool:
        self._note(key)
        return key in self._entries

    def __bool__(self) -> bool:
        self._note(_IS_EMPTY)
        return bool(self._entries)

    @override
    def __len__(self) -> int:
        self._note(_ANY_KEY)
        return len(self._entries)

    @override
    def __iter__(self) -> Iterator[Hashable]:
        self._note(_ANY_KEY)
        return iter(self._entries)
