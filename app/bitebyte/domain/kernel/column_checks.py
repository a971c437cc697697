"""Checks that rows fit their database columns.

Only values that PostgreSQL would reject are rejected here. A stricter check would refuse commands
that earlier releases accepted, and their logs would replay to a different state.
"""

from collections.abc import Callable, Iterable, Iterator
from functools import cache, lru_cache
from typing import Final, NamedTuple, get_type_hints

from bitebyte.domain.kernel.columns import AT_MOST, ID_FIELDS, INDEXED_TEXTS, MINIMUMS
from bitebyte.domain.kernel.entity import Entity
from bitebyte.domain.kernel.generated_functions import generate_function
from bitebyte.domain.kernel.ids import is_id
from bitebyte.domain.kernel.names import fold

BIGINT_MIN: Final = -(2**63)
BIGINT_MAX: Final = 2**63 - 1

INDEXED_BYTES_MAX: Final = 2_600
"""A B-tree entry holds 2,704 bytes, including its header and the index's other columns."""

_SHORT_TEXT: Final = INDEXED_BYTES_MAX // 12
"""Text of this length always fits: a character folds to at most three, of up to four bytes each."""

_is_id = lru_cache(maxsize=1024)(is_id)
"""Cached, because orders repeat the same ids and a cache hit is faster than the regex."""


class _Check(NamedTuple):
    field: str
    is_violated: str
    """An expression over the field's `value`, which is not None, and its row, `struct`."""
    requirement: str


def _checks_of(kind: type[Entity]) -> Iterator[_Check]:
    """Yields a row's checks in their released order. Nested values are JSON and need none."""
    fields, types = kind.__struct_fields__, get_type_hints(kind)
    ids, minimums = ID_FIELDS.get(kind.KIND, ()), MINIMUMS.get(kind.KIND, {})

    def of_type(scalar: type) -> list[str]:
        return [name for name in fields if types[name] in (scalar, scalar | None)]

    for name in of_type(int):
        low, high = minimums.get(name, BIGINT_MIN), BIGINT_MAX
        yield _Check(name, f"value < {low} or value > {high}", f"be between {low} and {high}")
    for name in of_type(str):
        if name not in ids:
            yield _Check(name, r"'\0' in value", "not contain a NUL character")
    for name in ids:
        # A row with `is_forgotten` is deleted by key, so its other fields may be empty.
        is_malformed = "not is_id(value) and not getattr(struct, 'is_forgotten', False)"
        yield _Check(name, is_malformed, "be a UUID")
    for name in INDEXED_TEXTS.get(kind.KIND, ()):
        is_long = f"len(value) > {_SHORT_TEXT} and exceeds_index(value)"
        yield _Check(name, is_long, f"not exceed {INDEXED_BYTES_MAX} bytes")
    for name, bound in AT_MOST.get(kind.KIND, ()):
        yield _Check(name, f"value > struct.{bound}", f"not exceed {bound}")


@cache
def _checker_of(kind: type[Entity]) -> Callable[[Entity], str | None]:
    lines = [
        f"if (value := struct.{field}) is not None and ({is_violated}):"
        f" return '{kind.KIND}.{field} must {requirement}'"
        for field, is_violated, requirement in _checks_of(kind)
    ]
    names = {"is_id": _is_id, "exceeds_index": _exceeds_index}
    return generate_function(f"check {kind.__name__}", [*lines, "return None"], names)


def _exceeds_index(text: str) -> bool:
    return max(len(text.encode()), len(fold(text).encode())) > INDEXED_BYTES_MAX


def column_violation(rows: Iterable[Entity]) -> str | None:
    """Describes the first field that does not fit its column, or returns None if all fit.

    The text is part of a refusal, so older levels hash it.
    """
    for row in rows:
        if violation := _checker_of(type(row))(row):
            return violation
    return None
