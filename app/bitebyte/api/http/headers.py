"""Headers of every answer. Sources: OWASP Secure Headers, ASVS 5.0 V3."""

from typing import Final

Header = tuple[bytes, bytes]

POLICY_HEADER: Final = b"content-security-policy"


def content_security_policy(members: tuple[str, ...] = ()) -> bytes:
    """For a page that may also send requests to these origins, and load nothing from them."""
    connect = " ".join(("'self'", *members))
    return (
        f"default-src 'self'; img-src 'self' data:; style-src 'self'; connect-src {connect};"
        " object-src 'none'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'"
    ).encode()


CONTENT_SECURITY_POLICY: Final = content_security_policy()

# The camera reads the barcodes of bottles, on our own pages only.
SECURITY_HEADERS: Final[tuple[Header, ...]] = (
    (POLICY_HEADER, CONTENT_SECURITY_POLICY),
    (b"x-content-type-options", b"nosniff"),
    (b"referrer-policy", b"no-referrer"),
    (b"permissions-policy", b"camera=(self), microphone=(), geolocation=(), payment=(), usb=()"),
    (b"cross-origin-opener-policy", b"same-origin"),
    (b"cross-origin-resource-policy", b"same-origin"),
)

HSTS: Final[Header] = (
    b"strict-transport-security",
    b"max-age=31536000; includeSubDomains",
)


def common_headers(*, is_secure: bool) -> tuple[Header, ...]:
    """What every answer carries; HSTS only where browsers come by HTTPS."""
    return (*SECURITY_HEADERS, HSTS) if is_secure else SECURITY_HEADERS
