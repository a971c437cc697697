"""Builds every mail, and prevents header injection."""

import contextlib
import datetime
import re
from email.headerregistry import Address
from email.message import EmailMessage
from email.policy import SMTP
from email.utils import make_msgid
from typing import Final

import httpx
import msgspec

_MAILBOX: Final = re.compile(r"[\w.!#$%&'*+/=?^`{|}~-]+@[\w-]+(\.[\w-]+)*", re.ASCII)
"""Excludes comments, quotes and lists, which a parser could read as a different address."""


class Mail(msgspec.Struct, frozen=True, kw_only=True):
    """A plain-text mail. Untrusted text is safe in every field."""

    to: str
    subject: str
    text: str


def mailbox(text: str) -> Address:
    """Parses exactly one address, and converts its domain to ASCII. Raises ValueError."""
    local, _, domain = text.rpartition("@")
    with contextlib.suppress(ValueError, httpx.InvalidURL):
        domain = httpx.URL(host=domain).raw_host.decode()
        if _MAILBOX.fullmatch(f"{local}@{domain}") and "=?" not in local:
            return Address(username=local, domain=domain)
    raise ValueError("must be one e-mail address with only ASCII characters before the @")


def one_line(text: str) -> str:
    """Replaces line breaks and other control characters with spaces."""
    return " ".join("".join(one if one.isprintable() else " " for one in text).split())


def compose(mail: Mail, sender: str, now_ms: int) -> EmailMessage:
    """Builds a message to send. Raises ValueError for an unusable address."""
    message, own = EmailMessage(SMTP), mailbox(sender)
    # The library would decode `=?utf-8?q?=0A?=` in a name into a real line break.
    message["Subject"] = one_line(mail.subject).replace("=?", "= ?")
    message.set_content(mail.text, cte="quoted-printable")
    message["From"] = Address("BiteByte", own.username, own.domain)
    message["To"] = mailbox(mail.to)
    message["Date"] = datetime.datetime.fromtimestamp(now_ms // 1000, datetime.UTC)
    message["Message-ID"] = make_msgid(domain=own.domain)
    message["Auto-Submitted"] = "auto-generated"
    return message
