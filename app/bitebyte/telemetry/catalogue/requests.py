"""HTTP: rate, errors and duration, and who signs in."""

from typing import Final

from bitebyte.telemetry.definitions import Label
from bitebyte.telemetry.registry import Registry

ROUTES_MAX: Final = 120
"""Route templates of the API. Addresses that match none share `unmatched`, so that nobody can make
series by asking for nonsense."""

METHODS_MAX: Final = 8
"""The seven that mean something, and `_OTHER`."""
STATUS_CLASSES: Final = ("2xx", "3xx", "4xx", "5xx")
_GOOD: Final = (200, 201, 202, 204, 206, 301, 302, 303, 304, 307, 308)
_REFUSED: Final = (400, 401, 403, 404, 405, 406, 408, 409, 410, 412, 413, 414, 415, 416, 422, 428)
_FAILED: Final = (429, 431, 500, 501, 502, 503, 504)
STATUS_CODES: Final = tuple(map(str, (*_GOOD, *_REFUSED, *_FAILED)))
ROUTE_BUCKETS_S: Final = (0.005, 0.025, 0.1, 0.25, 0.5, 1.0, 2.5, 10.0)
"""Fewer than for orders: there are many routes."""


class RequestMetrics:
    """Names and labels as OpenTelemetry's semantic conventions say, where they have a word."""

    def __init__(self, registry: Registry) -> None:
        registry.begin("HTTP")
        self.duration = registry.histograms(
            "http_server_request_duration_seconds",
            "From the head of a request to the end of its answer; event streams are left out. The"
            " status is its class, `5xx`, which matches as `5..`: there are many routes.",
            Label("http_request_method", values_max=METHODS_MAX),
            Label("http_route", values_max=ROUTES_MAX),
            Label("http_response_status_code", values_max=len(STATUS_CLASSES)),
            buckets=ROUTE_BUCKETS_S,
            has_exemplars=True,
        )
        self.active = registry.gauge(
            "http_server_active_requests", "Requests that are being answered, streams left out."
        )
        self.responses = registry.counters(
            "bitebyte_http_responses_total",
            "Answers by their exact status, health left out: `read` and `write` are the API, `site`"
            " is all else.",
            Label("kind", ("read", "write", "site")),
            Label("http_response_status_code", STATUS_CODES),
        )
        self.sign_ins = registry.counters(
            "bitebyte_sign_ins_total",
            "Attempts to sign in. `code_needed`: the password was right, and a one-time code was"
            " asked for. `throttled`: too many wrong passwords before.",
            Label("outcome", ("signed_in", "refused", "code_needed", "throttled", "failed")),
        )
        self.sessions = registry.gauge(
            "bitebyte_sessions",
            "Sessions that are not over, counted every minute; from 300,000 stored ones on less"
            " often, and every ten minutes at least.",
        )
