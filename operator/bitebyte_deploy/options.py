"""The options of `make deploy`, which passes them on as NAME=VALUE arguments."""

import re
import shlex
from collections.abc import Sequence
from dataclasses import dataclass, fields
from pathlib import Path
from typing import Final

from bitebyte_kubectl.kubectl import Failure


@dataclass(frozen=True)
class Options:
    """The options in docs/installing/kubernetes-quick-start.md. An empty value means unset."""

    context: str = ""
    namespace: str = "bar"
    name: str = "night-owl"
    host: str = ""
    email: str = ""
    registry: str = ""
    tag: str = ""
    builder: str = ""
    load: str = ""
    values: str = ""
    operator_values: str = ""
    stock: str = ""
    monitoring: str = "0"
    monitoring_values: str = ""
    monitoring_chart: str = ""


_FORMATS: Final = {
    "NAMESPACE": (r"[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?", "up to 63 characters from a-z, 0-9 and -"),
    "NAME": (r"[a-z][-a-z0-9]*", "a letter followed by characters from a-z, 0-9 and -"),
    "REGISTRY": (r"[a-z0-9][-a-z0-9.]*(:\d+)?(/[-a-z0-9._]+)*", "HOST[:PORT][/PATH] in lower case"),
    "TAG": (r"\w[-\w.]{0,127}", "an image tag: letters, digits, _, . and -"),
    "BUILDER": ("buildah|docker|podman", "buildah, docker or podman"),
    "LOAD": (r"\S.*", "a command"),
    "STOCK": ("0|1", "0 or 1"),
    "MONITORING": ("0|1", "0 or 1"),
}
"""The charts' schemas check the other values."""

_FOR_MAKE: Final = frozenset({"PYTHON", "BASE_IMAGE"})
"""Variables of the Makefile that also apply to this target."""


def parse_options(arguments: Sequence[str]) -> Options:
    """Parses the arguments. Raises Failure for an unknown name or an invalid value."""
    known = [field.name.upper() for field in fields(Options)]
    given: dict[str, str] = {}
    for argument in arguments:
        name, _, value = argument.partition("=")
        if name in _FOR_MAKE:
            continue
        if name not in known:
            raise Failure(f"unknown option {name}; choose from: {', '.join(known)}")
        pattern, expected = _FORMATS.get(name, (".+", "a value"))
        if not re.fullmatch(pattern, value, re.ASCII):
            raise Failure(f"{name} is {value!r}: expected {expected}")
        if name.endswith(("VALUES", "CHART")):
            value = str(Path(value).expanduser().absolute())
        given[name.lower()] = value
    options = Options(**given)
    if options.load and options.registry:
        raise Failure("set LOAD or REGISTRY, not both")
    for name in given:
        if name.startswith("monitoring_") and options.monitoring != "1":
            raise Failure(f"{name.upper()} needs MONITORING=1")
    if options.monitoring_chart and not Path(options.monitoring_chart).exists():
        raise Failure(
            f"MONITORING_CHART is {options.monitoring_chart!r}: there is no such file or folder"
        )
    try:
        shlex.split(options.load)
    except ValueError as error:
        raise Failure(f"LOAD is not a valid command: {error}") from None
    return options
