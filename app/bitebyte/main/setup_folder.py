"""Sets a new site up from `--setup-dir`, a folder with one file per value."""

import asyncio
from pathlib import Path
from typing import Final

import structlog
from pydantic import Field, ValidationError
from pydantic_core import ErrorDetails

from bitebyte.api.schemas.fields import Currency, Email, Name, Password, RequestModel, Timezone
from bitebyte.domain.accounts.installation import Policy
from bitebyte.service.admin.first_administrator import FirstStart, Setup
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.leader_tasks import poll_while_leader

LOOK_EVERY_S: Final = 0.5

log = structlog.get_logger()


class _Values(RequestModel):
    email: Email
    password: Password
    registration: Policy = "anyone"
    bar_opening: Policy = Field("invitation", alias="bar-opening")
    bar: Name | None = None
    currency: Currency = "EUR"
    timezone: Timezone = "UTC"


def read_setup(folder: Path) -> Setup | str:
    """Returns the setup values, or an error message that quotes none of them."""
    try:
        # The kubelet keeps its own entries there, whose names begin with a dot.
        files = [file for file in folder.iterdir() if not file.name.startswith(".")]
        if not files:  # An optional Secret that does not exist is mounted as an empty folder.
            return "it does not exist or is empty"
        values = {file.name: file.read_text(encoding="utf-8").rstrip("\r\n") for file in files}
        return Setup(**_Values.model_validate(values).model_dump())
    except (OSError, UnicodeDecodeError, ValidationError) as error:
        return describe_problem(error)


def describe_problem(error: OSError | UnicodeDecodeError | ValidationError | Denied) -> str:
    """Says what is wrong with mounted settings, without quoting a value."""
    match error:
        case OSError():
            return f"{error.filename}: {error.strerror}"
        case UnicodeDecodeError():
            return "the values must be UTF-8 text"
        case ValidationError():
            return "; ".join(map(_describe_field, error.errors()))
        case Denied():
            faults = (f"{one.pointer.removeprefix('/')}: {one.message}" for one in error.errors)
            return "; ".join(faults) or error.detail


def _describe_field(error: ErrorDetails) -> str:
    if error["type"] == "missing":
        return f"it has no {error['loc'][0]}"
    return ": ".join((*map(str, error["loc"]), error["msg"].removeprefix("Value error, ")))


class SetupFolder:
    """Applies the setup folder. An error in it is logged, not fatal, and can be fixed in place."""

    def __init__(self, folder: Path, backend: Backend, first_start: FirstStart) -> None:
        self._folder = folder
        self._backend = backend
        self._first_start = first_start
        self._tried: Setup | str | None = None
        self.problem = ""
        """Why the last attempt failed, for the operator. Quotes no value."""

    async def run(self) -> None:
        await poll_while_leader(self._backend, self._look, every_s=LOOK_EVERY_S, work="setup")

    async def _look(self) -> None:
        if not await self._first_start.is_due():
            self.problem = ""
            return
        found = await asyncio.to_thread(read_setup, self._folder)
        if found == self._tried:
            return
        if reason := found if isinstance(found, str) else await self._try(found):
            if await self._first_start.is_closed():
                reason = f"{reason.rstrip('.')}. Meanwhile, nobody can register or open a bar"
            log.error("setup.refused", folder=str(self._folder), reason=reason)
        self._tried, self.problem = found, reason

    async def _try(self, setup: Setup) -> str:
        try:
            await self._first_start.set_up(setup)
        except Denied as denied:
            return describe_problem(denied)
        return ""
