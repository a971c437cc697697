"""Describes the fields of `NodeConfig`, for command-line flags and the generated reference."""

import types
import typing
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Final, Literal

from pydantic import AliasChoices, AnyHttpUrl, AwareDatetime, IPvAnyAddress
from pydantic.fields import FieldInfo

from bitebyte.config import Address, Member, NodeConfig

FORMS: Final[dict[object, str]] = {
    Address: "host:port",
    Member: "name=id@host:port",
    IPvAnyAddress: "IP address",
    AnyHttpUrl: "URL",
    AwareDatetime: "time with a zone",
    str: "text",
    int: "number",
    float: "number",
}
UNITS: Final = {"_ms": "milliseconds", "_s": "seconds"}
"""Units by the suffix of a setting's name."""


@dataclass(frozen=True)
class Setting:
    """One option of `bitebyte node`."""

    name: str
    kind: type[bool] | type[int] | type[float] | type[Path] | type[str]
    """The type that the flag accepts, before `NodeConfig` parses it."""

    is_repeatable: bool
    form: str
    """The value's format or unit. Empty for a switch or a choice."""

    allowed: str
    """The choices or bounds, if there are any."""

    default: str | None

    variables: tuple[str, ...]
    """The environment variables, in order of precedence."""

    summary: str
    details: str

    @property
    def flag(self) -> str:
        return f"--{self.name.replace('_', '-')}"


def node_settings() -> tuple[Setting, ...]:
    """Returns all settings in the order in which `NodeConfig` declares them."""
    return tuple(_setting(name, field) for name, field in NodeConfig.model_fields.items())


def _setting(name: str, field: FieldInfo) -> Setting:
    assert field.description is not None, f"{name} has no text below it"
    summary, _, details = field.description.partition("\n\n")
    whole, is_repeatable = _inner(field.annotation)
    kinds = {bool: bool, int: int, float: float, Path: Path}
    return Setting(
        name=name,
        kind=kinds.get(whole, str),
        is_repeatable=is_repeatable,
        form=_form(name, whole),
        allowed=_allowed(whole, field),
        default=None if field.is_required() else _default(field.default),
        variables=tuple(_variables(name, field)),
        summary=" ".join(summary.split()),
        details=" ".join(details.split()),
    )


def _inner(annotation: Any) -> tuple[Any, bool]:
    """Returns the type of a single value, and whether the setting is repeatable."""
    if typing.get_origin(annotation) in (types.UnionType, typing.Union):
        annotation = next(one for one in typing.get_args(annotation) if one is not type(None))
    if typing.get_origin(annotation) is typing.Annotated:
        annotation = typing.get_args(annotation)[0]
    if typing.get_origin(annotation) is tuple:
        return typing.get_args(annotation)[0], True
    return annotation, False


def _form(name: str, kind: Any) -> str:
    if kind is bool or typing.get_origin(kind) is Literal:
        return ""
    if kind is Path:
        return "file" if name.endswith("_file") else "folder"
    return next((unit for end, unit in UNITS.items() if name.endswith(end)), FORMS.get(kind, ""))


def _allowed(kind: Any, field: FieldInfo) -> str:
    if typing.get_origin(kind) is Literal:
        return ", ".join(typing.get_args(kind))
    bounds = {
        name: getattr(one, name)
        for one in field.metadata
        for name in ("ge", "gt", "le", "lt")
        if hasattr(one, name)
    }
    if not bounds:
        return ""
    lowest = bounds["ge"] if "ge" in bounds else bounds["gt"] + 1
    highest = bounds["le"] if "le" in bounds else bounds["lt"] - 1
    return f"{lowest:,} to {highest:,}"


def _default(value: object) -> str | None:
    if value is None or value is False or value == ():
        return None
    return f"{value:g}" if isinstance(value, float) else str(value)


def _variables(name: str, field: FieldInfo) -> Iterator[str]:
    if isinstance(field.validation_alias, AliasChoices):
        yield from map(str, field.validation_alias.choices)
    else:
        yield f"{NodeConfig.model_config.get('env_prefix')}{name.upper()}"
