"""The code that is typed on a machine that is to join: 32 characters, in fours.

It says where the invitation is listened for, which certificate is shown there, and a secret that
is good once. Letters are those of Crockford's base 32: no I, L, O or U, and whoever types them for
digits is understood. The last two bytes are a check sum that finds every single wrong character and
every two that changed places.
"""

import base64
import binascii
import ipaddress
from typing import Final

import msgspec

FINGERPRINT_BYTES: Final = 8
"""Of SHA-256. A certificate with the same would have to be found within minutes."""
SECRET_BYTES: Final = 4
"""There are few tries."""
CODE_LENGTH: Final = 32
_TO_CROCKFORD: Final = str.maketrans(
    "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567", "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
)
_FROM_CROCKFORD: Final = str.maketrans(
    "0123456789ABCDEFGHJKMNPQRSTVWXYZOIL", "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567ABB"
)


class BadCode(ValueError):
    """It was not typed as it was shown. The text is for whoever typed it."""


class Code(msgspec.Struct, frozen=True):
    """What a code says."""

    address: str
    """IPv4."""
    port: int
    fingerprint: bytes
    secret: bytes

    def __str__(self) -> str:
        """As it is shown."""
        said = b"".join(
            (
                ipaddress.IPv4Address(self.address).packed,
                self.port.to_bytes(2),
                self.fingerprint,
                self.secret,
            )
        )
        text = base64.b32encode(said + _check_sum(said)).decode().translate(_TO_CROCKFORD)
        return "-".join(text[at : at + 4] for at in range(0, CODE_LENGTH, 4))


def parse_code(text: str) -> Code:
    """Reads what somebody typed. Raises BadCode."""
    typed = "".join(text.upper().replace("-", " ").split())
    if len(typed) != CODE_LENGTH:
        raise BadCode(f"a code has {CODE_LENGTH} characters, and this has {len(typed)}")
    try:
        content = base64.b32decode(typed.translate(_FROM_CROCKFORD))
    except ValueError:
        raise BadCode("the code contains an invalid character") from None
    said, check_sum = content[:-2], content[-2:]
    if _check_sum(said) != check_sum:
        raise BadCode("the code has a mistyped or swapped character")
    end = 6 + FINGERPRINT_BYTES
    return Code(
        address=str(ipaddress.IPv4Address(said[:4])),
        port=int.from_bytes(said[4:6]),
        fingerprint=said[6:end],
        secret=said[end:],
    )


def _check_sum(said: bytes) -> bytes:
    return binascii.crc_hqx(said, 0xFFFF).to_bytes(2)
