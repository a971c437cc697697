"""Optional fields: how a released row, command or nested struct gains a field.

    kind: Annotated[BarKind, Since(10)] = "venue"

While the field holds its default, it is left out of every encoding, so the struct has the bytes and
hashes that older versions give it. Any other value requires that command level. msgspec cannot do
this itself: `omit_defaults` has no effect on arrays, and on maps it would drop released fields too.
"""

from collections.abc import Callable
from functools import cache
from typing import Any, Final, NamedTuple, get_args

import msgspec
from msgspec.structs import FieldInfo, asdict, astuple, fields

from bitebyte.domain.kernel.generated_functions import generate_function

_json_encoder = msgspec.json.Encoder()
_msgpack_encoder = msgspec.msgpack.Encoder()


class Since(msgspec.Struct, frozen=True):
    """Marks a field as optional from a command level on. Such fields come last, in the order of
    their levels, and have a constant default that never changes."""

    level: int


class OptionalField(NamedTuple):
    name: str
    position: int
    default: object
    level: int


class Layout(NamedTuple):
    """Where the optional fields of a struct type are."""

    optional: tuple[OptionalField, ...]
    nested: tuple[int, ...]
    """The positions of the fields that can hold further optional fields."""
    is_array: bool


@cache
def optional_fields(kind: type[msgspec.Struct]) -> tuple[OptionalField, ...]:
    """Returns the optional fields that `kind` itself declares or inherits."""
    return tuple(
        OptionalField(field.name, position, field.default, mark.level)
        for position, field in enumerate(fields(kind))
        for mark in getattr(field.type, "__metadata__", ())
        if isinstance(mark, Since)
    )


@cache
def layout_of(kind: type) -> Layout | None:
    """Returns None unless `kind` is a struct that can hold an optional field, at any depth."""
    if not issubclass(kind, msgspec.Struct):
        return None
    optional = optional_fields(kind)
    nested = tuple(n for n, field in enumerate(fields(kind)) if _can_hold_optional(field.type))
    if not optional and not nested:
        return None
    return Layout(optional, nested, kind.__struct_config__.array_like)


def _can_hold_optional(annotation: Any) -> bool:
    if annotation is Any or annotation is object:
        return True
    if isinstance(annotation, msgspec.StructMeta):
        return layout_of(annotation) is not None
    return any(map(_can_hold_optional, get_args(annotation)))


def field_level(value: Any) -> int:
    """Returns the highest level of an optional field that is set anywhere in `value`, or 0."""
    kind: Any = type(value)  # pyright: ignore[reportUnknownVariableType]  of any value
    if kind is tuple or kind is list or kind is dict:
        return max(map(field_level, value.values() if kind is dict else value), default=0)
    if (layout := layout_of(kind)) is None:
        return 0
    values, level = astuple(value), 0
    for field in layout.optional:
        if values[field.position] != field.default:
            level = max(level, field.level)
    for position in layout.nested:
        level = max(level, field_level(values[position]))
    return level


def trimmed(value: Any) -> Any:
    """Returns what to encode in place of `value`: the same without unset optional fields.

    An array can only lose its end, so it keeps an unset field that precedes a set one. Every member
    knows both fields by then.
    """
    return _TRIMMERS[value.__class__](value)


class _Trimmers(dict[type, Callable[[Any], Any]]):
    """A function for each type, built on first use, because an order holds dozens of structs."""

    def __missing__(self, kind: type) -> Callable[[Any], Any]:
        if (layout := layout_of(kind)) is None:
            self[kind] = lambda value: value
        else:
            self[kind] = (_array_trimmer if layout.is_array else _map_trimmer)(kind, layout)
        return self[kind]


_TRIMMERS: Final = _Trimmers(
    {
        tuple: lambda items: tuple([_TRIMMERS[type(item)](item) for item in items]),
        list: lambda items: [_TRIMMERS[item.__class__](item) for item in items],
        dict: lambda items: {key: trimmed(item) for key, item in items.items()},
    }
)


def _array_trimmer(kind: type[msgspec.Struct], layout: Layout) -> Callable[[Any], Any]:
    """Generates a function that lists the fields, up to the last optional one that is set."""
    tag = kind.__struct_config__.tag
    names: dict[str, object] = {"tag": tag, "trimmers": _TRIMMERS}
    values = [f"struct.{name}" for name in kind.__struct_fields__]
    for position in layout.nested:
        values[position] = f"(value := {values[position]}) and trimmers[type(value)](value)"

    def array(end: int) -> str:
        return f"[{'' if tag is None else 'tag, '}{', '.join(values[:end])}]"

    lines, end = list[str](), len(values)
    for name, position, default, _ in reversed(layout.optional):
        names[f"unset_{name}"] = default
        is_set = f"struct.{name} is not unset_{name} and struct.{name} != unset_{name}"
        lines.append(f"if {is_set}: return {array(end)}")
        end = position
    return generate_function(f"trim {kind.__name__}", [*lines, f"return {array(end)}"], names)


def _map_trimmer(kind: type[msgspec.Struct], layout: Layout) -> Callable[[Any], Any]:
    names = kind.__struct_fields__

    def trim(struct: msgspec.Struct) -> object:
        kept = asdict(struct)
        for position in layout.nested:
            kept[names[position]] = trimmed(kept[names[position]])
        for name, _, default, _ in layout.optional:
            if getattr(struct, name) == default:
                del kept[name]
        return _with_only(kind, tuple(kept))(**kept)

    return trim


@cache
def _with_only(kind: type[msgspec.Struct], names: tuple[str, ...]) -> type[msgspec.Struct]:
    """A dict would not do: canonical encoding sorts its keys, and its header can differ."""
    config = kind.__struct_config__
    kept = [field for field in fields(kind) if field.name in names]
    return msgspec.defstruct(
        kind.__name__,
        [(field.name, Any, _like(field)) for field in kept],
        kw_only=True,
        tag=config.tag,
        tag_field=config.tag_field,
        omit_defaults=config.omit_defaults,
    )


def _like(field: FieldInfo) -> Any:
    make: Any = msgspec.field
    return make(
        default=field.default, default_factory=field.default_factory, name=field.encode_name
    )


def to_json(value: object) -> bytes:
    """Encodes a value that is stored, hashed or compared between members."""
    return _json_encoder.encode(trimmed(value))


def to_msgpack(value: object) -> bytes:
    """Encodes a value that is stored, hashed or compared between members."""
    return _msgpack_encoder.encode(trimmed(value))
