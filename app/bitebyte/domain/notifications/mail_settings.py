"""The cluster's outgoing mail settings, which administrators manage."""

from typing import ClassVar, Final, Literal

import msgspec

from bitebyte.domain.accounts.installation import (
    INSTALLATION_KEY,
    record,
    refuse_unless_administrator,
)
from bitebyte.domain.kernel.changeset import Changeset
from bitebyte.domain.kernel.command import Command
from bitebyte.domain.kernel.entity import Entity, Key
from bitebyte.domain.kernel.handlers import FOR_OPERATORS, ReadSet, handles
from bitebyte.domain.kernel.preconditions import Unchanged
from bitebyte.domain.kernel.results import Applied
from bitebyte.domain.kernel.view import View, find_or

ERROR_LENGTH_MAX: Final = 300
"""The length at which a remote server's error message is truncated."""

MailSecurity = Literal["starttls", "tls", "none"]


class MailServer(msgspec.Struct, frozen=True, array_like=True, gc=False):
    """An SMTP submission server."""

    host: str
    port: int
    security: MailSecurity
    username: str
    """Empty if the server needs no authentication."""
    password: str
    sender: str
    site_url: str
    """The site's origin, used to build the links in messages."""
    ca_certificate: str = ""
    """A PEM certificate to trust instead of the public certificate authorities, if set."""


class MailSettings(Entity, frozen=True, array_like=True, gc=False):
    """The single row that holds the mail server and its last error."""

    KIND: ClassVar[str] = "mail_settings"
    id: str = "mail"
    server: MailServer | None = None
    error: str = ""
    """The error from the last send attempt on any member, or empty if it succeeded."""

    @property
    def key(self) -> Key:
        return Key(self.KIND, (self.id,))


MAIL_SETTINGS_KEY: Final = MailSettings().key


class SetMailServer(
    Command[MailSettings], frozen=True, gc=False, tag="set_mail_server", kw_only=True
):
    """Updates and returns the settings. None disables mail. Refused: administrator_required."""

    server: MailServer | None
    unchanged: Unchanged = ()


class RecordMailError(Command[None], frozen=True, gc=False, tag="record_mail_error", kw_only=True):
    """Records the outcome of a send attempt. An empty `error` means that mail works again."""

    error: str


def _reads(view: View, command: SetMailServer | RecordMailError) -> ReadSet:
    del view, command
    yield [MAIL_SETTINGS_KEY, INSTALLATION_KEY]


def set_mail_server(view: View, command: SetMailServer) -> Applied[MailSettings]:
    """Also clears the previous server's error."""
    refusal = refuse_unless_administrator(view, command.actor_id)
    if refusal is not None:
        return refusal
    changes, settings = Changeset(view, command.id), MailSettings(server=command.server)
    changes.put(settings)
    record(changes, command, "set_mail_server")
    return changes.close(settings)


def record_mail_error(view: View, command: RecordMailError) -> Applied[None]:
    """Does nothing if mail has been turned off in the meantime."""
    changes, settings = Changeset(view, command.id), find_or(view, MailSettings())
    if settings.server is not None:
        changes.put(msgspec.structs.replace(settings, error=command.error[:ERROR_LENGTH_MAX]))
    return changes.close(None)


HANDLERS: Final = (
    handles(
        SetMailServer, set_mail_server, reads=_reads, area="webhook", audit=FOR_OPERATORS, level=8
    ),
    handles(
        RecordMailError,
        record_mail_error,
        reads=_reads,
        area="webhook",
        audit=FOR_OPERATORS,
        level=8,
    ),
)
