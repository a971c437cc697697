"""Calls the site at its public URL as a browser would, and judges what comes back."""

import contextlib
import time
from collections.abc import Iterator
from typing import Final
from urllib.parse import urlsplit

import httpx
import msgspec

from bitebyte.doctor.findings import Finding, ok, problem, warning
from bitebyte.service.kernel.proxy_check import PROXY_CHECK_PATH, ProxyCheck
from bitebyte.tls_trust import accepting_private_cas

ANSWER_S_MAX: Final = 5.0
EVENT_BYTES_MAX: Final = 4_096

FORGED_ADDRESS: Final = "192.0.2.1"
"""Sent as `X-Forwarded-For`, to see whether the proxy adds the real one. RFC 5737 reserves it."""

_ABOUT: Final = "public URL"
_MANUAL: Final = "(docs/installing/https.md)"


def check_public_url(url: str, cluster_id: str) -> tuple[Finding, ...]:
    headers = {"X-Forwarded-For": FORGED_ADDRESS}
    trust = accepting_private_cas(httpx.create_ssl_context())
    trust.load_default_certs()  # Caddy installs its local CA in the system's store.
    with httpx.Client(timeout=ANSWER_S_MAX, headers=headers, verify=trust) as client:
        fault = _address_fault(client, url, cluster_id)
        faults = (fault,) if fault else tuple(_stream_faults(client, url))
    return faults or (ok(_ABOUT, f"{url} reaches this bar, with live updates"),)


def _address_fault(client: httpx.Client, url: str, cluster_id: str) -> Finding | None:
    try:
        report = client.get(f"{url}/api/v1/cluster")
    except httpx.HTTPError as error:
        reason = str(error) or "no response"
    else:
        if report.has_redirect_location:
            target = urlsplit(str(report.url.join(report.headers["location"])))
            origin = f"{target.scheme}://{target.netloc}"
            remedy = f"If guests should use that address, set --public-url {origin}"
            return problem(_ABOUT, f"{url} redirects to {origin}", remedy)
        if _is_own(report, cluster_id):
            return None
        reason = f"status {report.status_code}, but not from this bar"
    scheme, _, host = url.partition("://")
    other = f"{'http' if scheme == 'https' else 'https'}://{host}"
    with contextlib.suppress(httpx.HTTPError):
        if _is_own(client.get(f"{other}/api/v1/cluster"), cluster_id):
            remedy = f"Set --public-url {other}, or change the proxy {_MANUAL}"
            text = f"{url} has the wrong scheme: this bar responds at {other}"
            return problem(_ABOUT, text, remedy)
    return _unreachable(url, reason)


def _is_own(report: httpx.Response, cluster_id: str) -> bool:
    return report.status_code == 200 and f'"{cluster_id}"' in report.text


def _unreachable(url: str, reason: str) -> Finding:
    remedy = f"Check the host name, its DNS record and certificate, and the proxy {_MANUAL}"
    return problem(_ABOUT, f"{url} does not lead from this machine to this bar: {reason}", remedy)


def _stream_faults(client: httpx.Client, url: str) -> Iterator[Finding]:
    try:
        check = _first_event(client, url)
    except httpx.ReadTimeout:
        remedy = f"Turn its buffering and compression off for text/event-stream {_MANUAL}"
        yield problem(
            _ABOUT, "the proxy buffers event streams, so new orders do not appear", remedy
        )
    except (httpx.HTTPError, msgspec.DecodeError) as error:
        yield _unreachable(url, f"an event stream failed: {error}")
    else:
        if check is not None and check.public_url == url:
            yield from _header_faults(check)
            return
        started_with = (check and check.public_url) or "no public URL"
        text = f"the node behind {url} was started with {started_with}"
        yield problem(_ABOUT, text, f"Start every machine with --public-url {url}")


def _first_event(client: httpx.Client, url: str) -> ProxyCheck | None:
    """Returns None if the node has no public URL, and therefore no such stream."""
    deadline_s, received = time.monotonic() + ANSWER_S_MAX, b""
    with client.stream("GET", url + PROXY_CHECK_PATH) as stream:
        if stream.status_code == 404:
            return None
        for chunk in stream.iter_bytes():
            received += chunk
            is_over = len(received) > EVENT_BYTES_MAX or time.monotonic() > deadline_s
            if b"\n\n" in received or is_over:
                break
    return msgspec.json.decode(received.removeprefix(b"data: "), type=ProxyCheck)


def _header_faults(check: ProxyCheck) -> Iterator[Finding]:
    if check.forwarded_for in ("", FORGED_ADDRESS):
        yield problem(
            _ABOUT,
            "the proxy does not add the guest's address, so rate limits do not work",
            f"Have it set X-Forwarded-For {_MANUAL}",
        )
    elif check.untrusted_proxy is not None:
        yield warning(
            _ABOUT,
            f"the proxy connects from {check.untrusted_proxy}, which is not trusted, so all guests "
            "share one rate limit",
            f"Set --trusted-proxy {check.untrusted_proxy} (BITEBYTE_TRUSTED_PROXY)",
        )
    if urlsplit(f"//{check.host}").hostname != urlsplit(check.public_url).hostname:
        yield warning(
            _ABOUT,
            f"the proxy sends the wrong host, {check.host}, so older browsers cannot order",
            f"Have it pass on the Host header {_MANUAL}",
        )
