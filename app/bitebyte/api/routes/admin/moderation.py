"""Routes with which administrators manage all accounts and bars."""

from contextlib import AsyncExitStack
from functools import partial
from typing import Annotated, Final, TypedDict

from fastapi import Path, Query, Response

from bitebyte.api.http.deps import Paging, SignedIn, WithServices
from bitebyte.api.http.response_types import NoContent, StreamedFile
from bitebyte.api.http.routing import Routes
from bitebyte.api.routes.admin.policies import Quota
from bitebyte.api.routes.bars.audit_log import AuditPage, event_answer
from bitebyte.api.routes.bars.bar_settings import BarRef
from bitebyte.api.schemas.copying import copy_fields
from bitebyte.api.schemas.fields import Id, Note, RequestModel
from bitebyte.api.schemas.quantities import time_answer
from bitebyte.service.admin.moderation import ManagedAccount, ManagedBar
from bitebyte.service.kernel.reads import At

router = Routes("administration")

AccountId = Annotated[Id, Path()]
Search = Annotated[Note, Query(description="Part of a name, e-mail address or slug.")]

_ZIP: Final = "application/zip"
_CHUNK_BYTES: Final = 256 * 1024


class ManagedAccountRequest(RequestModel):
    """Omitted fields are unchanged."""

    is_administrator: bool | None = None
    is_disabled: bool | None = None


class ManagedBarRequest(RequestModel):
    """Omitted fields are unchanged. With `storage_mib_max` 0, the site's quota applies."""

    is_suspended: bool | None = None
    storage_mib_max: Quota | None = None


class ManagedAccountAnswer(TypedDict):
    """A registered account."""

    id: str
    email: str
    display_name: str
    role: str
    created_at: str
    is_administrator: bool
    is_disabled: bool


class ManagedBarAnswer(TypedDict):
    """`storage_bytes` excludes indexes. With `storage_mib_max` 0, the site's quota applies."""

    id: str
    slug: str
    name: str
    owner_email: str
    created_at: str
    is_suspended: bool
    storage_bytes: int
    storage_mib_max: int


class ManagedAccountPage(TypedDict):
    """Accounts by e-mail address."""

    items: list[ManagedAccountAnswer]
    next_cursor: str | None


class ManagedBarPage(TypedDict):
    """Bars by name."""

    items: list[ManagedBarAnswer]
    next_cursor: str | None


@router.on("GET /admin/accounts", "List all accounts", "A page of accounts", 403)
async def list_managed_accounts(
    caller: SignedIn, page: Paging, services: WithServices, search: Search = ""
) -> At[ManagedAccountPage]:
    """Administrators only. Table guests are not listed."""
    found = await services.moderation.accounts(caller, search, limit=page.limit, cursor=page.cursor)
    items = [_account_answer(one) for one in found.value.items]
    return At({"items": items, "next_cursor": found.value.next_cursor}, found.index)


@router.on(
    "PATCH /admin/accounts/{account_id}", "Disable or promote an account", "The account", 409
)
async def update_managed_account(
    account_id: AccountId, body: ManagedAccountRequest, caller: SignedIn, services: WithServices
) -> At[ManagedAccountAnswer]:
    """Administrators only. Disabling also ends its sessions. 409 `own_account`."""
    changed = await services.moderation.change_account(caller, account_id, **body.model_dump())
    return changed.to(_account_answer)


@router.on("DELETE /admin/accounts/{account_id}", "Delete an account", "Deleted", 409)
async def delete_managed_account(
    account_id: AccountId, caller: SignedIn, services: WithServices
) -> NoContent:
    """Administrators only. Cannot be undone. Erases the account as its holder could, and cancels
    its waiting orders. Unpaid tabs stay open, without a name. 409 `own_account` or `last_owner`."""
    await services.administrators.require(caller)
    return NoContent(index=await services.accounts.erase(caller, account_id))


@router.on("DELETE /admin/accounts/{account_id}/sessions", "End an account's sessions", "Ended")
async def end_managed_sessions(
    account_id: AccountId, caller: SignedIn, services: WithServices
) -> NoContent:
    """Administrators only. The account can sign in again."""
    ended = await services.moderation.change_account(caller, account_id, ends_sessions=True)
    return NoContent(index=ended.index)


@router.on("GET /admin/bars", "List all bars with their storage", "A page of bars", 403)
async def list_managed_bars(
    caller: SignedIn, page: Paging, services: WithServices, search: Search = ""
) -> At[ManagedBarPage]:
    """Administrators only. Includes suspended bars."""
    found = await services.moderation.bars(caller, search, limit=page.limit, cursor=page.cursor)
    items = [_bar_answer(one) for one in found.value.items]
    return At({"items": items, "next_cursor": found.value.next_cursor}, found.index)


@router.on("PATCH /admin/bars/{bar}", "Suspend a bar or set its quota", "The bar")
async def update_managed_bar(
    bar: BarRef, body: ManagedBarRequest, caller: SignedIn, services: WithServices
) -> At[ManagedBarAnswer]:
    """Administrators only. Guests and staff of a suspended bar get 404 `bar_suspended`."""
    return (await services.moderation.change_bar(caller, bar, **body.model_dump())).to(_bar_answer)


@router.on("DELETE /admin/bars/{bar}", "Delete a bar", "Deleted", 409)
async def delete_managed_bar(bar: BarRef, caller: SignedIn, services: WithServices) -> NoContent:
    """Administrators only. Erases all of its data, including receipts. 409 `bar_not_suspended`."""
    return NoContent(index=(await services.moderation.delete_bar(caller, bar)).index)


@router.on(
    "GET /admin/bars/{bar}/export",
    "Export a bar",
    "A ZIP archive with one JSON Lines file per table",
    403,
    409,
    content={_ZIP: {"schema": {"type": "string", "format": "binary"}}},
)
async def export_managed_bar(bar: BarRef, caller: SignedIn, services: WithServices) -> Response:
    """Administrators only. Secrets are left out. 409 `export_too_large`."""
    found, file = await services.moderation.export_bar(caller, bar)
    source, size_bytes = AsyncExitStack(), file.tell()
    source.enter_context(file).seek(0)
    chunks, index = iter(partial(file.read, _CHUNK_BYTES), b""), services.cluster.applied_index
    answer = StreamedFile(chunks, _ZIP, index=index, name=f"{found.slug}.zip", source=source)
    answer.headers["Content-Length"] = str(size_bytes)
    return answer


@router.on("GET /admin/audit", "List what administrators did", "A page of the audit log", 403)
async def list_admin_events(
    caller: SignedIn, page: Paging, services: WithServices
) -> At[AuditPage]:
    """Administrators only. An empty `actor_id` stands for the command line."""
    found = await services.moderation.audit(caller, limit=page.limit, cursor=page.cursor)
    items = [event_answer(event, found.value.names) for event in found.value.page.items]
    return At({"items": items, "next_cursor": found.value.page.next_cursor}, found.index)


def _account_answer(managed: ManagedAccount) -> ManagedAccountAnswer:
    account = managed.account
    return {
        **copy_fields(ManagedAccountAnswer, account, managed),
        "created_at": time_answer(account.created_at_ms),
    }


def _bar_answer(managed: ManagedBar) -> ManagedBarAnswer:
    bar = managed.bar
    return {
        **copy_fields(ManagedBarAnswer, bar, managed.standing, managed),
        "created_at": time_answer(bar.created_at_ms),
        "storage_bytes": managed.size_bytes,
    }
