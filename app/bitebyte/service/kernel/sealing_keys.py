"""Keys that seal secrets (AES-256-GCM), and the form of their file:
docs/operating/encryption.md."""

import base64
import hashlib
import re
import secrets
from dataclasses import dataclass, field
from typing import Final

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import AESGCM

FILE_BYTES_MAX: Final = 64 * 1024
"""Some 800 keys. Anything longer is another file."""

_KEY_BYTES: Final = 32
_NONCE_BYTES: Final = 12
"""Drawn at random, which is good for 2^32 secrets a key (NIST SP 800-38D §8.3)."""

_SEALED: Final = "sealed:"
"""No secret that is stored as it is has a colon."""

_LINE: Final = re.compile(rb"(seal|open) ([0-9a-f]{8}) ([0-9a-f]{64})")


class BadKeys(Exception):
    """Not a file of keys. The text quotes nothing of it."""


@dataclass(frozen=True)
class SealingKey:
    """One key."""

    material: bytes = field(default_factory=lambda: secrets.token_bytes(_KEY_BYTES), repr=False)

    @property
    def id(self) -> str:
        """Names it in sealed texts and in the log; in the file it shows a key that is damaged."""
        return hashlib.sha256(self.material).hexdigest()[:8]

    def seal(self, secret: str, place: str) -> str:
        """A text that only this key opens, and only for that place."""
        nonce = secrets.token_bytes(_NONCE_BYTES)
        box = nonce + AESGCM(self.material).encrypt(nonce, secret.encode(), place.encode())
        return f"{_SEALED}{self.id}:{base64.b64encode(box).decode()}"


def key_id_of(stored: str) -> str | None:
    """Of the key that it was sealed with; None: it is stored as it is."""
    return stored.split(":")[1] if stored.startswith(_SEALED) else None


@dataclass(frozen=True)
class SealingKeys:
    """What a file says: all of them open, oldest first, and at most one seals."""

    opening: tuple[SealingKey, ...] = ()
    sealing: SealingKey | None = None

    def open(self, stored: str, place: str) -> str | None:
        """The secret; None if its key is not here, or it is damaged or of another place."""
        key_id = key_id_of(stored)
        if key_id is None:
            return stored
        key = next((key for key in self.opening if key.id == key_id), None)
        if key is None:
            return None
        try:
            box = base64.b64decode(stored.rpartition(":")[2], validate=True)
            nonce, sealed = box[:_NONCE_BYTES], box[_NONCE_BYTES:]
            return AESGCM(key.material).decrypt(nonce, sealed, place.encode()).decode()
        except (InvalidTag, ValueError):
            return None


def format_keys(keys: SealingKeys) -> bytes:
    """The whole file."""
    return "".join(
        f"{'seal' if key == keys.sealing else 'open'} {key.id} {key.material.hex()}\n"
        for key in keys.opening
    ).encode()


def parse_keys(content: bytes) -> SealingKeys:
    """All keys of a file, or BadKeys."""
    if len(content) > FILE_BYTES_MAX:
        raise BadKeys(f"it has more than {FILE_BYTES_MAX} bytes")
    opening, sealing = list[SealingKey](), None
    for number, line in enumerate(content.splitlines(), 1):
        if not line.strip():
            continue
        found = _LINE.fullmatch(line.strip())
        if found is None:
            raise BadKeys(f"line {number} is not `seal` or `open`, an id and a key")
        key = SealingKey(bytes.fromhex(found[3].decode()))
        if key.id != found[2].decode():
            raise BadKeys(f"the key in line {number} is damaged: it does not fit its id")
        if found[1] == b"seal":
            if sealing is not None:
                raise BadKeys(f"line {number} is the second one that begins with `seal`")
            sealing = key
        opening.append(key)
    if not opening:
        raise BadKeys("it holds no key")
    return SealingKeys(tuple(dict.fromkeys(opening)), sealing)
