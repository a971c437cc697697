"""A fake browser that decrypts Web Push messages. It follows the RFCs, not BiteByte's code."""

import json
import os
from typing import Any

from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.hkdf import HKDF
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat
from webhook_receiver import Receiver

from bitebyte.service.notifications.push_keys import to_text


class Browser:
    """A browser with a push subscription. The test's `Receiver` acts as the push service."""

    def __init__(self, receiver: Receiver) -> None:
        self.receiver = receiver
        self._key = ec.generate_private_key(ec.SECP256R1())
        self._auth = os.urandom(16)
        self._point = self._key.public_key().public_bytes(
            Encoding.X962, PublicFormat.UncompressedPoint
        )

    @property
    def subscription(self) -> dict[str, Any]:
        """The subscription in the format of `PushSubscription.toJSON()`."""
        return {
            "endpoint": self.receiver.url,
            "expirationTime": None,
            "keys": {"p256dh": to_text(self._point), "auth": to_text(self._auth)},
        }

    @property
    def messages(self) -> list[dict[str, Any]]:
        """The decrypted messages that the push service received, oldest first."""
        return [self._decrypt(body) for _, body in self.receiver.received]

    @property
    def statuses(self) -> list[str]:
        """The order status in each message."""
        return [message["status"] for message in self.messages]

    def _decrypt(self, body: bytes) -> dict[str, Any]:
        """Decrypts a message as in RFC 8188 §2.1 and RFC 8291 §3.4."""
        salt, length = body[:16], body[20]
        sender, sealed = body[21 : 21 + length], body[21 + length :]
        assert int.from_bytes(body[16:20]) >= len(sealed), "one record"
        shared = self._key.exchange(
            ec.ECDH(), ec.EllipticCurvePublicKey.from_encoded_point(ec.SECP256R1(), sender)
        )
        info = b"WebPush: info\0" + self._point + sender
        secret = HKDF(SHA256(), 32, self._auth, info).derive(shared)
        key = HKDF(SHA256(), 16, salt, b"Content-Encoding: aes128gcm\0").derive(secret)
        nonce = HKDF(SHA256(), 12, salt, b"Content-Encoding: nonce\0").derive(secret)
        opened = AESGCM(key).decrypt(nonce, sealed, None).rstrip(b"\0")
        assert opened.endswith(b"\2"), "the last record"
        return json.loads(opened[:-1])
