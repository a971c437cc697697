"""Reads JSON into the structs that declare BiteByte's own format.

Programs that save a file again swap numbers and strings, and write null or a blank for a missing
value. Such equivalent forms are accepted, which `msgspec.convert` cannot do.
"""

import re
from collections.abc import Callable, Collection, Sequence
from functools import cache
from typing import Any, Final, cast

import msgspec
from msgspec import inspect

from bitebyte.files.tables.columns import FLAGS
from bitebyte.files.text.lenient_json import Object
from bitebyte.measures.characters import plain_characters

_INTEGER: Final = re.compile(r"(-?[0-9]{1,18})(?:\.0+)?")
_SURROGATE: Final = re.compile("[\ud800-\udfff]")

type _Overlook = Callable[[str], None]


class DetailsError(ValueError):
    """A value is invalid. The message says what `field` allows."""

    def __init__(self, field: str, message: str) -> None:
        self.field = field
        super().__init__(message)


class Fields(msgspec.Struct, frozen=True, omit_defaults=True):
    """An object of the format. An unknown scalar in it is overlooked, but an unknown list or object
    is an error, since it may be a misnamed recipe."""


class ExactFields(Fields, frozen=True, forbid_unknown_fields=True):
    """An object in which any unknown field is an error."""


def read_value(value: Any, annotation: Any, field: str = "") -> Any:
    """Returns the value as the annotated type. Raises DetailsError for the first invalid part."""
    return _read(value, _type_info(annotation), field, lambda _: None)


def read_fields[T: Fields](
    item: Any, kind: type[T], overlook: _Overlook, others: Collection[str] = ()
) -> tuple[T | None, list[DetailsError]]:
    """Returns an object without its invalid fields, or None if it needs one of them, and the
    errors. The `others` are left to their own parsers."""
    return _read_object(item, _type_info(kind), "", overlook, others)


@cache
def _type_info(annotation: Any) -> Any:
    return inspect.type_info(annotation)


def _read_object(
    item: Any, kind: inspect.StructType, path: str, overlook: _Overlook, others: Collection[str]
) -> tuple[Any, list[DetailsError]]:
    if not isinstance(item, dict):
        return None, [DetailsError(path, "must be an object")]
    unread, values, errors = dict(cast("Object", item)), dict[str, Any](), list[DetailsError]()
    for field in kind.fields:
        value, pointer = unread.pop(field.encode_name, None), path + field.encode_name
        is_blank = isinstance(value, str) and not (value.strip() or _is_text(field.type))
        if value is not None and not is_blank:
            try:
                values[field.name] = _read(value, field.type, pointer, overlook)
            except DetailsError as error:
                errors.append(error)
        elif field.required:
            errors.append(DetailsError(pointer, "is missing"))
    for name, value in unread.items():
        if value is None or name in others or name.startswith(("$", "_", "@")):
            continue
        if kind.forbid_unknown_fields or isinstance(value, list | dict):
            errors.append(DetailsError(path + name, "is not a field of the format"))
        else:
            overlook(name)
    is_whole = all(field.name in values for field in kind.fields if field.required)
    return kind.cls(**values) if is_whole else None, errors


def _is_text(kind: inspect.Type) -> bool:
    first = kind.types[0] if isinstance(kind, inspect.UnionType) else kind
    return isinstance(first, inspect.StrType | inspect.AnyType)


def _read(value: Any, kind: inspect.Type, field: str, overlook: _Overlook) -> Any:
    match kind:
        case inspect.AnyType():
            return value
        case inspect.UnionType(types=(first, *others)):
            words = (
                word for x in others if isinstance(x, inspect.LiteralType) for word in x.values
            )
            return value if value in words else _read(value, first, field, overlook)
        case inspect.StructType():
            found, errors = _read_object(value, kind, field and f"{field}/", overlook, ())
            if errors:
                raise errors[0]
            return found
        case inspect.VarTupleType(item_type=item_type, max_length=count_max):
            if isinstance(value, str) and field.endswith("allergens"):
                value = [value]  # Its parser splits a text such as `eggs, milk`.
            if not isinstance(value, list | tuple):
                raise DetailsError(field, "must be a list")
            items = cast("Sequence[Any]", value)
            if count_max is not None and len(items) > count_max:
                raise DetailsError(field, f"must be a list of at most {count_max}")
            return tuple(
                _read(x, item_type, f"{field}/{at}", overlook) for at, x in enumerate(items)
            )
        case _:
            return _read_scalar(value, kind, field)


def _read_scalar(value: Any, kind: inspect.Type, field: str) -> str | int | bool:
    is_scalar = isinstance(value, str | int) and not isinstance(value, bool)
    text = str(value) if is_scalar else "?"
    match kind:
        case inspect.BoolType():
            flag = value if isinstance(value, bool) else FLAGS.get(text.strip().casefold())
            if flag is not None:
                return flag
            wanted = "true or false"
        case inspect.IntType(ge=int(least), le=int(most)):
            if (found := _INTEGER.fullmatch(text.strip())) and least <= int(found[1]) <= most:
                return int(found[1])
            wanted = str(least) if least == most else f"an integer from {least} to {most}"
        case inspect.LiteralType(values=words):
            if (word := plain_characters(text).strip(" .").casefold()) in words:
                return word
            wanted = " or ".join(f"`{word}`" for word in words)
        case inspect.StrType(max_length=length_max):
            if is_scalar and len(text) <= (length_max or len(text)) and not _SURROGATE.search(text):
                return text
            wanted = f"text of at most {length_max} characters" if length_max else "text"
        case _:
            raise AssertionError(f"the format has no {kind}")
    raise DetailsError(field, f"must be {wanted}")
