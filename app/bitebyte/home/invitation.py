"""The protocol for joining a bar: one TLS connection, authenticated both ways by the join code.

joining machine                             inviting machine
   ── TLS; the certificate must match the code ──►
   Asks: the code's secret, the host name      ──►
   ◄──  Welcome: cluster id, name, CA
   (the node starts and generates its id)
   Ready: member id, peer address              ──►
   ◄──  Added: the node is now a member
"""

import contextlib
import hashlib
import hmac
import secrets
import socket
import ssl
import tempfile
import time
from collections.abc import Callable, Generator
from pathlib import Path
from typing import Final

import msgspec

from bitebyte.home.certificates import BEGIN, ensure_certificates
from bitebyte.home.join_code import FINGERPRINT_BYTES, SECRET_BYTES, Code

TRIES_MAX: Final = 5
"""The number of wrong guesses allowed at the 32-bit secret. Typos fail the checksum earlier."""
LINE_BYTES_MAX: Final = 16 * 1024
ANSWER_S: Final = 10.0
"""The timeout for an immediate reply. It also limits how long one client can block others."""
START_S: Final = 300.0
"""The timeout for the new node to start. A small machine needs 30 s to create its database."""
ADDED_S: Final = 60.0


class InvitationError(Exception):
    """The join failed. The message is shown to the user."""


class Asks(msgspec.Struct, frozen=True, tag=True):
    """The joining machine's first message."""

    secret: bytes
    host_name: str
    level: int
    """The highest command level that the joining machine supports."""


class Welcome(msgspec.Struct, frozen=True, tag=True):
    """The inviting machine's reply, with everything needed to start a node."""

    cluster_id: int
    name: str
    certificate: bytes
    key: bytes
    """`certificate` and `key` are those of the bar's CA."""


class Ready(msgspec.Struct, frozen=True, tag=True):
    """Reports that the new node is running and waiting to be added."""

    member_id: int
    peer_address: str


class Added(msgspec.Struct, frozen=True, tag=True):
    """Confirms that the new node is a member."""


class Refusal(msgspec.Struct, frozen=True, tag=True):
    """An error that may be sent in place of any other message."""

    reason: str


class Conversation:
    """Exchanges messages as lines of JSON. The two sides take turns."""

    def __init__(self, connection: ssl.SSLSocket) -> None:
        self._connection = connection

    def say(self, line: msgspec.Struct) -> None:
        """Sends a message. Raises InvitationError."""
        try:
            self._connection.sendall(msgspec.json.encode(line) + b"\n")
        except OSError as error:
            raise InvitationError("the connection was lost") from error

    def hear[Line: msgspec.Struct](self, kind: type[Line], *, timeout_s: float) -> Line:
        """Receives the next message. Raises InvitationError on failure or on a `Refusal`."""
        until_s = time.monotonic() + timeout_s
        try:
            line = msgspec.json.decode(self._read_line(until_s), type=kind | Refusal)
        except TimeoutError:
            raise InvitationError("the other machine stopped responding") from None
        except (OSError, msgspec.DecodeError) as error:
            raise InvitationError("the connection was lost") from error
        if isinstance(line, Refusal):
            raise InvitationError(line.reason)
        return line

    def _read_line(self, until_s: float) -> bytes:
        """Reads one line. No data can follow it, because the sender waits for a reply."""
        line = b""
        while not line.endswith(b"\n") and len(line) < LINE_BYTES_MAX:
            left_s = until_s - time.monotonic()
            if left_s <= 0:
                raise TimeoutError
            self._connection.settimeout(left_s)
            received = self._connection.recv(LINE_BYTES_MAX)
            if not received:
                break
            line += received
        return line


class Invitation:
    """A listener that waits for one machine with the join code. Create it with `inviting`."""

    def __init__(self, listening: socket.socket, context: ssl.SSLContext, code: Code) -> None:
        self._listening = listening
        self._context = context
        self.code = code

    @contextlib.contextmanager
    def newcomer(self, *, until_s: float) -> Generator[tuple[Conversation, Asks]]:
        """Yields the first connection that presents the secret, and stops listening. `until_s` is a
        monotonic deadline. Raises InvitationError."""
        wrong_tries = 0
        while wrong_tries < TRIES_MAX:
            with self._accept(until_s) as connection:
                if connection is None:
                    continue  # the TLS handshake failed, as with a port scan
                conversation = Conversation(connection)
                try:
                    asks = conversation.hear(Asks, timeout_s=ANSWER_S)
                except InvitationError:
                    continue
                if hmac.compare_digest(asks.secret, self.code.secret):
                    self._listening.close()
                    yield conversation, asks
                    return
                wrong_tries += 1
                with contextlib.suppress(InvitationError):
                    conversation.say(Refusal("the code does not match the current invitation"))
        raise InvitationError(f"the invitation was cancelled after {TRIES_MAX} wrong codes")

    @contextlib.contextmanager
    def _accept(self, until_s: float) -> Generator[ssl.SSLSocket | None]:
        left_s = until_s - time.monotonic()
        if left_s <= 0:
            raise InvitationError("the invitation expired before a machine joined")
        self._listening.settimeout(left_s)
        try:
            plain, _ = self._listening.accept()
        except TimeoutError:
            raise InvitationError("the invitation expired before a machine joined") from None
        with plain:
            plain.settimeout(ANSWER_S)
            try:
                connection = self._context.wrap_socket(plain, server_side=True)
            except OSError:
                yield None
                return
            with connection:
                yield connection


@contextlib.contextmanager
def inviting(address: str, port: int) -> Generator[Invitation]:
    """Opens an invitation at `address`. Port 0 picks a free port. Raises OSError."""
    context, fingerprint = _fresh_identity()
    with socket.create_server((address, port)) as listening:
        port = listening.getsockname()[1]
        code = Code(address, port, fingerprint, secrets.token_bytes(SECRET_BYTES))
        yield Invitation(listening, context, code)


@contextlib.contextmanager
def accepting(code: Code, asks: Callable[[bytes], Asks]) -> Generator[tuple[Conversation, Welcome]]:
    """Connects to the inviting machine and authenticates. `asks` builds the first message from the
    secret. Raises InvitationError, in which case nothing has changed."""
    where = f"{code.address}:{code.port}"
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.minimum_version = ssl.TLSVersion.TLSv1_3
    context.check_hostname = False
    context.verify_mode = ssl.CERT_NONE  # the code's fingerprint is checked instead
    try:
        plain = socket.create_connection((code.address, code.port), timeout=ANSWER_S)
    except ConnectionRefusedError:
        raise InvitationError(
            f"there is no open invitation at {where}. A code works once and expires after a few "
            "minutes: run `bitebyte invite` there again"
        ) from None
    except OSError as error:
        raise InvitationError(
            f"{where} does not answer ({error.strerror or 'no answer'}). Check that both machines "
            "are on the same network and that no firewall blocks the connection"
        ) from None
    with plain:
        try:
            connection = context.wrap_socket(plain)
        except OSError as error:
            raise InvitationError(f"unexpected response from {where}: {error}") from None
        with connection:
            shown = connection.getpeercert(binary_form=True) or b""
            if _fingerprint(shown) != code.fingerprint:
                raise InvitationError(
                    "the code is out of date: that machine now shows a different one"
                )
            conversation = Conversation(connection)
            conversation.say(asks(code.secret))
            yield conversation, conversation.hear(Welcome, timeout_s=ANSWER_S)


def _fingerprint(certificate: bytes) -> bytes:
    return hashlib.sha256(certificate).digest()[:FINGERPRINT_BYTES]


def _fresh_identity() -> tuple[ssl.SSLContext, bytes]:
    """Returns a TLS context with a single-use certificate, and that certificate's fingerprint."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.minimum_version = ssl.TLSVersion.TLSv1_3
    # `ssl` only loads keys from files; the folder is private
    with tempfile.TemporaryDirectory() as folder:
        files = ensure_certificates(Path(folder), "invitation", BEGIN)
        context.load_cert_chain(files.certificate, files.key)
        return context, _fingerprint(ssl.PEM_cert_to_DER_cert(files.certificate.read_text()))
