"""HTTP requests of the harness. They share one TLS context, because httpx otherwise loads the CA
bundle for every client, even for plain HTTP, and a polling loop then keeps a core busy."""

import functools
import os
import ssl

import httpx

from bitebyte_e2e.waiting import DEADLINE_S

PROBE_TIMEOUT_S = 2.0
"""Limits one attempt of a polling loop, whose node may be frozen or unplugged."""


def new_http_client(timeout_s: float = DEADLINE_S) -> httpx.Client:
    """An httpx client that trusts the default CAs, or those in $SSL_CERT_FILE."""
    return httpx.Client(timeout=timeout_s, verify=_tls_context(os.environ.get("SSL_CERT_FILE")))


def readiness_status(url: str) -> int | None:
    """The status code of the node's `/readyz`, or None if it does not respond."""
    try:
        with new_http_client(PROBE_TIMEOUT_S) as client:
            return client.get(f"{url}/readyz").status_code
    except httpx.TransportError:
        return None


def is_ready(url: str) -> bool:
    return readiness_status(url) == 200


@functools.cache
def _tls_context(ca_file: str | None) -> ssl.SSLContext:
    return ssl.create_default_context(cafile=ca_file)
