"""Everything in a store is compressed, then sealed with one key in the format of age.

The store holds that key, sealed with the password. Its public half is written nowhere: who does not
have the password can neither read an object nor make one that opens.
See https://age-encryption.org/v1 and "age and Authenticated Encryption" (F. Valsorda).
"""

import gzip
import zlib
from typing import Final, Self

from pyrage import (
    DecryptError,
    decrypt,
    encrypt,
    x25519,  # pyright: ignore[reportMissingModuleSource]  inside of a compiled module
)

from bitebyte.backup.errors import BackupDamaged
from bitebyte.backup.locked_key import lock, unlock

CONTENT_BYTES_MAX: Final = 64 * 1024 * 1024
"""Of one object, unpacked: what a small machine has room for. Ours are a quarter of it."""

_GZIP_LEVEL: Final = 1
"""The levels above take twice the time and more for a tenth less."""
_GZIP: Final = 16 + zlib.MAX_WBITS


class Cipher:
    """Seals and opens. Both take some 10 ms for each MiB: call them in a thread."""

    def __init__(self, identity: x25519.Identity) -> None:
        self._identity = identity
        self._recipient = identity.to_public()

    @classmethod
    def draw(cls) -> Self:
        """One with a new key."""
        return cls(x25519.Identity.generate())

    @classmethod
    def unlock(cls, locked_key: str, password: str) -> Self:
        """The one whose key `lock` gave. Slow on purpose. Raises WrongPassword, BackupDamaged."""
        return cls.of_key(unlock(locked_key, password))

    @classmethod
    def of_key(cls, key: str) -> Self:
        """The one with that `key`."""
        return cls(x25519.Identity.from_str(key))

    @property
    def key(self) -> str:
        """Whoever has it can read everything."""
        return str(self._identity)

    def lock(self, password: str) -> str:
        """The key as text, sealed with the password."""
        return lock(self.key, password)

    def seal(self, content: bytes) -> bytes:
        """What may lie anywhere."""
        return encrypt(gzip.compress(content, _GZIP_LEVEL, mtime=0), [self._recipient])

    def open(self, sealed: bytes, path: str) -> bytes:
        """The content. Raises BackupDamaged, which names `path`."""
        unpacking = zlib.decompressobj(_GZIP)
        try:
            content = unpacking.decompress(decrypt(sealed, [self._identity]), CONTENT_BYTES_MAX)
        except (DecryptError, zlib.error):
            raise BackupDamaged(
                f"{path} is damaged, or was encrypted with another key: it cannot be decrypted"
            ) from None
        if not unpacking.eof:
            raise BackupDamaged(f"{path} is truncated or exceeds the maximum size")
        return content
