"""Routes with which administrators see where the backups are, and download the newest."""

import contextlib
from typing import Final, TypedDict

from fastapi import Response

from bitebyte.api.http.deps import SignedIn, WithServices
from bitebyte.api.http.response_types import StreamedFile
from bitebyte.api.http.routing import Routes
from bitebyte.api.schemas.copying import copy_fields
from bitebyte.service.admin.site_backups import BackupLocation
from bitebyte.service.kernel.reads import At

router = Routes("administration")

_TAR: Final = "application/x-tar"


class StoreStepsAnswer(TypedDict):
    """The commands that move the backups. `to_disk` is null in a container, which needs a mount."""

    to_disk: str | None
    to_s3: str


class BackupLocationAnswer(TypedDict):
    """`is_on_data_disk`: no machine backs up to a disk other than its data's. `can_download`: the
    responding `machine` has a verified backup. `steps` is null except for a home install."""

    machine: str
    is_on_data_disk: bool
    can_download: bool
    steps: StoreStepsAnswer | None


@router.on("GET /admin/backups", "Get the backups' location", "Where the backups are", 403)
async def get_backup_location(caller: SignedIn, services: WithServices) -> At[BackupLocationAnswer]:
    """Administrators only."""
    return (await services.backups.location(caller)).to(_location_answer)


@router.on(
    "GET /admin/backups/newest",
    "Download the newest backup",
    "A tar archive of the newest verified backup and the log after it",
    403,
    404,
    content={_TAR: {"schema": {"type": "string", "format": "binary"}}},
)
async def download_backup(caller: SignedIn, services: WithServices) -> Response:
    """Administrators only. It is encrypted with the backup password. 404 `backup_not_found`."""
    file = await services.backups.download(caller)
    index, source = services.cluster.applied_index, contextlib.aclosing(file.content)
    return StreamedFile(file.content, _TAR, index=index, name=file.name, source=source)


def _location_answer(location: BackupLocation) -> BackupLocationAnswer:
    steps = location.steps
    return {
        **copy_fields(BackupLocationAnswer, location),
        "steps": None if steps is None else copy_fields(StoreStepsAnswer, steps),
    }
