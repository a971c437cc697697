"""The operator's settings, read from environment variables at startup."""

import ipaddress
import socket
from collections.abc import Callable, Mapping
from typing import Any, Final, Literal, get_args

import msgspec

from bitebyte_operator.resources.naming import OPERATOR_APP, Manifest
from bitebyte_operator.resources.owned import OperatorEnvironment

LogFormat = Literal["json", "console"]
LogLevel = Literal["debug", "info", "warning", "error"]

PREFIX: Final = "BITEBYTE_OPERATOR_"


class SettingsProblems(Exception):
    """The settings are invalid. The message lists every problem, one per line."""


class Settings(msgspec.Struct, frozen=True, kw_only=True):
    """All settings. For example, `pod_name` is read from BITEBYTE_OPERATOR_POD_NAME."""

    environment: OperatorEnvironment
    pod_name: str
    """Identifies this operator in events and the Lease. It defaults to the host name."""
    http_host: str
    http_port: int
    """The port for /metrics, /livez and /readyz."""
    otlp_endpoint: str
    """The base URL of an OTLP/HTTP collector. It defaults to OTEL_EXPORTER_OTLP_ENDPOINT, unless
    OTEL_EXPORTER_OTLP_TRACES_ENDPOINT is set, which the SDK reads itself."""
    is_tracing: bool
    """Whether a collector is configured and no standard OTEL variable disables tracing."""
    log_format: LogFormat
    log_level: LogLevel


def read_settings(variables: Mapping[str, str]) -> Settings:
    """Parses and validates the settings. Raises SettingsProblems."""
    problems: list[str] = []

    def given(name: str, default: str = "") -> str:
        return variables.get(f"{PREFIX}{name}", default)

    def parsed[T](name: str, parse: Callable[[str], T], default: str, expected: str) -> T:
        try:
            return parse(given(name, default))
        except ValueError:
            problems.append(f"{PREFIX}{name} must be {expected}")
            return parse(default)

    def chosen(name: str, default: str, allowed: tuple[str, ...]) -> Any:
        if (value := given(name, default)) not in allowed:
            problems.append(f"{PREFIX}{name} must be one of {', '.join(allowed)}, not {value!r}")
        return value

    if not (namespace := given("NAMESPACE")):
        problems.append(f"{PREFIX}NAMESPACE must name the namespace that the operator runs in")
    watched = (name.strip() for name in given("WATCH_NAMESPACES", namespace).split(","))
    environment = OperatorEnvironment(
        operator_namespace=namespace,
        operator_name=given("LEASE_NAME", OPERATOR_APP),
        watched_namespaces=tuple(filter(None, watched)),
        api_server_ports=parsed(
            "API_SERVER_PORTS", _ports, "443,6443", "a comma-separated list of ports"
        ),
        metrics_from=parsed("METRICS_FROM", _peers, "[]", "a JSON list of NetworkPolicy peers"),
        is_ipv6=parsed("POD_IP", _is_ipv6, "", "an IPv4 or IPv6 address"),
        may_read_nodes=chosen("READ_NODES", "false", ("true", "false")) == "true",
    )
    any_address = "[::]:8081" if environment.is_ipv6 else "0.0.0.0:8081"
    host, port = parsed("HTTP_LISTEN", _address, any_address, "host:port, such as 0.0.0.0:8081")
    traces_url = variables.get("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", "")
    base_url = "" if traces_url else variables.get("OTEL_EXPORTER_OTLP_ENDPOINT", "")
    otlp_endpoint = given("OTLP_ENDPOINT", base_url)
    if otlp_endpoint and not otlp_endpoint.startswith(("http://", "https://")):
        problems.append(f"{PREFIX}OTLP_ENDPOINT must be a URL such as http://collector:4318")
    settings = Settings(
        environment=environment,
        pod_name=given("POD_NAME") or socket.gethostname(),
        http_host=host,
        http_port=port,
        otlp_endpoint=otlp_endpoint,
        is_tracing=bool(given("OTLP_ENDPOINT", traces_url or base_url))
        and variables.get("OTEL_SDK_DISABLED", "").strip().lower() != "true"
        and variables.get("OTEL_TRACES_EXPORTER") != "none",
        log_format=chosen("LOG_FORMAT", "json", get_args(LogFormat)),
        log_level=chosen("LOG_LEVEL", "info", get_args(LogLevel)),
    )
    if problems:
        raise SettingsProblems("\n".join(problems))
    return settings


def _is_ipv6(text: str) -> bool:
    return bool(text) and ipaddress.ip_address(text).version == 6


def _peers(text: str) -> tuple[Manifest, ...]:
    return msgspec.json.decode(text, type=tuple[Manifest, ...])


def _address(text: str) -> tuple[str, int]:
    host, _, port = text.rpartition(":")
    if not (host := host.removeprefix("[").removesuffix("]")):
        raise ValueError("there is no host")
    return host, _port(port, lowest=0)


def _ports(text: str) -> tuple[int, ...]:
    return tuple(_port(port.strip(), lowest=1) for port in text.split(","))


def _port(text: str, *, lowest: int) -> int:
    if not (text.isascii() and text.isdigit() and lowest <= int(text) <= 65535):
        raise ValueError("this is not a port")
    return int(text)
