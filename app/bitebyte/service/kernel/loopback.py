"""Recognises links that only work on the machine that made them."""

import ipaddress
from urllib.parse import urlsplit


def is_loopback_url(url: str) -> bool:
    """Returns whether the URL leads whichever device opens it back to that device."""
    try:
        host = urlsplit(url).hostname or ""
        if host.rpartition(".")[2] == "localhost":
            return True
        address = ipaddress.ip_address(host)
    except ValueError:
        return False
    return address.is_loopback or address.is_unspecified
