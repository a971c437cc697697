"""Security headers for every response. Sources: OWASP Secure Headers, ASVS 5.0 V3."""

from typing import Final

Header = tuple[bytes, bytes]

POLICY_HEADER: Final = b"content-security-policy"


def content_security_policy(members: tuple[str, ...] = ()) -> bytes:
    """Returns a policy that lets a page send requests to `members`, but load nothing from them."""
    connect = " ".join(("'self'", *members))
    return (
        f"default-src 'self'; img-src 'self' data:; style-src 'self'; connect-src {connect};"
        " object-src 'none'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'"
    ).encode()


CONTENT_SECURITY_POLICY: Final = content_security_policy()

# Our own pages may use the camera, to scan barcodes on bottles.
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
    """Returns the headers of every response. HSTS is included only if browsers use HTTPS."""
    return (*SECURITY_HEADERS, HSTS) if is_secure else SECURITY_HEADERS


def is_webkit(request_headers: dict[bytes, bytes]) -> bool:
    """Returns whether the client is Safari or any browser on iOS. Chromium claims version 537."""
    return b"AppleWebKit/6" in request_headers.get(b"user-agent", b"")
