"""A real SMTP server on loopback that requires TLS and authentication."""

import contextlib
import email
import email.policy
import secrets
import ssl
import threading
from collections.abc import Generator
from email.message import EmailMessage
from pathlib import Path
from typing import Any

from aiosmtpd.smtp import SMTP, AuthResult, Envelope, LoginPassword, Session
from peer_certificates import Authority

from bitebyte_e2e.servers.server_thread import ServerThread
from bitebyte_e2e.waiting import DEADLINE_S


class SmtpServer:
    """Records received emails and can simulate failures. It may be used from any thread."""

    def __init__(self, security: str, ca_certificate: str) -> None:
        self.port = 0
        self.password = secrets.token_hex(8)
        self.messages: list[EmailMessage] = []
        self.recipients: list[str] = []
        """The envelope recipients of the received emails."""
        self.failed_count = 0
        self._security = security
        self._ca_certificate = ca_certificate
        self._failures_left = 0
        self._failure_code = 451
        self._changed = threading.Condition()

    def settings(self, site_url: str = "https://bar.example.org") -> dict[str, Any]:
        """Returns the body for `PUT /admin/mail` that selects this server."""
        return {
            "host": "localhost",
            "port": self.port,
            "security": self._security,
            "username": "bar",
            "password": self.password,
            "sender": "bar@example.org",
            "site_url": site_url,
            "ca_certificate": self._ca_certificate,
        }

    def fail_next(self, count: int, code: int = 451) -> None:
        """Rejects the next `count` emails with `code`, by default a temporary failure."""
        self._failures_left, self._failure_code = count, code

    def sent_to(self, to: str, containing: str = "") -> list[EmailMessage]:
        """Returns the emails to `to` whose subject or body contains the text."""
        return [
            one
            for one in self.messages
            if one["To"] == to and containing in f"{one['Subject']}\n{one.get_content()}"
        ]

    def wait_for(self, to: str, containing: str = "", *, count: int = 1) -> EmailMessage:
        """Blocks until `count` matching emails have arrived, and returns the newest."""
        with self._changed:
            found = self._changed.wait_for(
                lambda: self.sent_to(to, containing)[count - 1 :], DEADLINE_S
            )
        assert found, f"no mail to {to} contains {containing!r}"
        return found[-1]

    def authenticate(
        self, server: SMTP, session: Session, envelope: Envelope, mechanism: str, given: object
    ) -> AuthResult:
        """Checks the login. aiosmtpd calls this hook."""
        expected = LoginPassword(b"bar", self.password.encode())
        return AuthResult(success=given == expected, handled=False)

    async def handle_DATA(self, server: SMTP, session: Session, envelope: Envelope) -> str:
        """Stores or rejects an email. aiosmtpd calls this hook."""
        if not session.authenticated:
            return "530 5.7.0 Authentication required"
        if self._failures_left:
            self._failures_left -= 1
            self.failed_count += 1
            code = self._failure_code
            return f"{code} {code // 100}.3.0 <{envelope.rcpt_tos[0]}> Try again later"
        content = (envelope.original_content or b"").replace(b"\r\n", b"\n")
        with self._changed:
            self.recipients += envelope.rcpt_tos
            self.messages.append(email.message_from_bytes(content, policy=email.policy.default))
            self._changed.notify_all()
        return "250 OK"


@contextlib.contextmanager
def smtp_server(folder: Path, security: str = "starttls") -> Generator[SmtpServer]:
    """Runs an SMTP server in a thread. `security` is `starttls`, `tls` or `none`."""
    authority = Authority(folder / "smtp", has_key_usage=False)
    authority.issue("localhost")
    context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
    context.load_cert_chain(authority.folder / "localhost.crt", authority.folder / "localhost.key")
    server = SmtpServer(security, (authority.folder / "ca.crt").read_text())
    # aiosmtpd's Controller closes its loop while TLS connections are still shutting down.
    thread = ServerThread()

    def session() -> SMTP:
        return SMTP(
            server,
            hostname="localhost",
            enable_SMTPUTF8=True,
            tls_context=context if security == "starttls" else None,
            require_starttls=security == "starttls",
            auth_require_tls=security == "starttls",
            authenticator=server.authenticate,
            loop=thread.loop,
        )

    tls = context if security == "tls" else None
    server.port = thread.start(thread.loop.create_server(session, "127.0.0.1", 0, ssl=tls))
    try:
        yield server
    finally:
        thread.stop()
