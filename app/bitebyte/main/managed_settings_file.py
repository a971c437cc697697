"""Applies `--managed-settings-file`: every member locks the settings that it names, and the leader
keeps the replicated state equal to them."""

import asyncio
from pathlib import Path
from typing import Any, Final

import structlog
from msgspec.structs import replace
from pydantic import ValidationError

from bitebyte.api.routes.notifications.mail import MailServerRequest
from bitebyte.api.schemas.fields import RequestModel
from bitebyte.domain.accounts.installation import Installation, Policy
from bitebyte.domain.admin.policies import SetSiteSettings
from bitebyte.domain.admin.stored_secrets import mail_place
from bitebyte.domain.notifications.mail_settings import MailServer
from bitebyte.main.setup_folder import describe_problem
from bitebyte.service.accounts.administrators import OPERATOR, Administrators
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.leader_tasks import poll_while_leader
from bitebyte.service.kernel.managed_settings import ManagedSettings
from bitebyte.service.kernel.reads import ReadIntent
from bitebyte.service.notifications.mail_settings import MailSetup
from bitebyte.service.outbound.mailer import Mailer
from bitebyte.service.outbound.public_client import PublicClient

LOOK_EVERY_S: Final = 1.0

log = structlog.get_logger()


class _Declared(RequestModel):
    registration: Policy | None = None
    bar_opening: Policy | None = None
    mail: dict[str, Any] | None = None
    """Validated separately, so that a wrong mail server does not hold up the policies."""
    mail_credentials_dir: str | None = None


class ManagedSettingsFile:
    """An error in the file is logged, not fatal, and leaves the settings as they are."""

    def __init__(self, file: Path, backend: Backend, gated: Backend, client: PublicClient) -> None:
        """`gated` serves requests and refuses changes. `backend` has no gate, and makes them."""
        self._file = file
        self._backend = backend
        self._gated = gated
        self._mailer = Mailer(backend, client)
        self._mail_setup = MailSetup(backend, Administrators(backend), self._mailer, client)
        self._declared = _Declared()
        self._file_problem = self._mail_problem = ""

    @property
    def problem(self) -> str:
        """Why the file is not in effect, for the operator. Only the leader checks the mail server.
        Quotes no value."""
        return self._file_problem or self._mail_problem

    async def reload(self) -> None:
        problem = ""
        try:
            content = await asyncio.to_thread(self._file.read_bytes)
            self._declared = _Declared.model_validate_json(content)
        except (OSError, ValidationError) as error:
            problem = describe_problem(error)
        self._file_problem = self._logged(problem, self._file_problem)
        policies: Any = self._declared.model_dump(
            include={"registration", "bar_opening"}, exclude_none=True
        )
        self._gated.managed = ManagedSettings(policies, self._declared.mail is not None)

    async def follow(self) -> None:
        """Reloads the file periodically until cancelled."""
        while True:
            await asyncio.sleep(LOOK_EVERY_S)
            await self.reload()

    async def run(self) -> None:
        """Applies the settings while this node is the leader. Runs until cancelled."""
        await poll_while_leader(self._backend, self._apply, every_s=LOOK_EVERY_S, work="settings")

    async def _apply(self) -> None:
        await self._apply_policies()
        problem = ""
        try:
            await self._apply_mail()
        except (OSError, UnicodeDecodeError, ValidationError, Denied) as error:
            problem = f"mail: {describe_problem(error)}"
        self._mail_problem = self._logged(problem, self._mail_problem)

    async def _apply_policies(self) -> None:
        wanted = self._declared
        stored = (await self._backend.row_or(Installation())).settings
        if any(getattr(stored, name) != one for name, one in self._gated.managed.policies.items()):
            change = SetSiteSettings(
                registration=wanted.registration, bar_opening=wanted.bar_opening
            )
            await self._backend.propose(None, change)
            log.info("settings.applied", setting="policies")

    async def _apply_mail(self) -> None:
        declared = self._declared
        if declared.mail is None:
            return
        credentials = await asyncio.to_thread(_read_credentials, declared.mail_credentials_dir)
        request = MailServerRequest.model_validate(declared.mail | credentials)
        if request.username and not request.password:
            raise Denied("invalid_mail_server", "password: is required with a user name")
        wanted, stored = MailServer(**request.model_dump()), (await self._mailer.settings()).server
        if stored is not None:
            # A password that cannot be decrypted counts as different, so it is stored again.
            password = self._backend.keyring.keys.open(stored.password, mail_place(stored))
            if replace(stored, password=password) == wanted:
                return
        await self._mail_setup.save(OPERATOR, ReadIntent(), wanted)
        log.info("settings.applied", setting="mail")

    def _logged(self, problem: str, before: str) -> str:
        if problem and problem != before:
            log.error("settings.refused", file=str(self._file), reason=problem)
        return problem


def _read_credentials(folder: str | None) -> dict[str, str]:
    if folder is None:
        return {}
    return {
        name: Path(folder, name).read_text(encoding="utf-8").rstrip("\r\n")
        for name in ("username", "password")
    }
