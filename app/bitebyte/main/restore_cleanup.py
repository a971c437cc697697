"""Prepares a restored cluster before it accepts any connections."""

import asyncio
import itertools
from collections.abc import Mapping, Sequence
from typing import Any, Final

import msgspec

from bitebyte.domain.accounts.sessions import EndSession
from bitebyte.domain.admin.restoration import Lockout, LockoutReason, RecordRestore
from bitebyte.domain.admin.restored_accounts import RestrictAccount
from bitebyte.domain.admin.restored_bars import RestrictBar
from bitebyte.domain.admin.stored_secrets import ResealSecrets
from bitebyte.domain.cluster.membership import SetClusterVersion
from bitebyte.domain.commands import AnyCommand
from bitebyte.domain.kernel.results import Refused
from bitebyte.domain.kernel.roster import LEVEL_NEWEST
from bitebyte.domain.notifications.webhook import Webhooks
from bitebyte.domain.notifications.webhook_commands import RecordDeliveries, WebhookProgress
from bitebyte.main.offline_member import offline_member, or_failure
from bitebyte.main.restore_secrets import Rekeying
from bitebyte.node.node import Node
from bitebyte.node.types import NodeError
from bitebyte.repository.database import Database
from bitebyte.repository.maintenance.restoring import (
    all_webhooks,
    mark_restore_finished,
    open_sessions,
    stored_later_access,
)
from bitebyte.repository.maintenance.site_access import LaterAccess, SiteAccess, read_site_access
from bitebyte.service.admin.key_rotation import rows_with_secrets
from bitebyte.service.admin.restores import NamedLockout, keys_to_name, name_lockout
from bitebyte.service.kernel.ids import Uuid7Source

_COMMAND_S_MAX: Final = 60.0
_AT_ONCE: Final = 200
"""The number of commands proposed together, so that they share one log write."""

_LOCKOUT_TEXTS: Final[Mapping[LockoutReason, str]] = {
    "password_changed": "changed their password, and needs a reset link",
    "email_changed": "changed their e-mail address, so the account is disabled",
    "account_deleted": "deleted the account, so it is disabled and needs a reset link",
    "account_disabled": "was disabled",
    "administrator_demoted": "is no longer an administrator",
    "staff_removed": "was removed from the staff of {bar}",
    "staff_demoted": "is no longer an owner of {bar}",
    "last_owner_removed": "handed {bar} over to a newer account, so theirs is disabled",
    "pin_changed": "must set a new PIN at {bar}",
    "bar_suspended": "{bar} is suspended, until an administrator ends that",
}


class RestoreCleanup(msgspec.Struct, frozen=True):
    """A summary of the cleanup, for the user who ran the restore."""

    sessions_ended: int
    lockouts: tuple[NamedLockout, ...] = ()
    unread: tuple[str, ...] = ()
    """The reasons why some changes after the restore point could not be read."""

    @property
    def unread_warning(self) -> str:
        if not self.unread:
            return ""
        return (
            f"Some later changes could not be read ({'; '.join(self.unread)}). Check who has "
            "access, and which receipt number was issued last."
        )


def describe_lockout(lockout: NamedLockout, who: str) -> str:
    return f"{who} {_LOCKOUT_TEXTS[lockout.reason].format(bar=lockout.bar_name)}".strip()


async def clean_up_restore(dsn: str, rekeying: Rekeying | None = None) -> RestoreCleanup:
    """Replays the restored log, holds outgoing messages, withholds the access that ended later,
    applies `rekeying`, ends all sessions, and advances webhooks past the old events, which their
    receivers already have. Idempotent.

    The member runs without listeners or leader tasks. Raises RepositoryError or NodeError.
    """
    database = await Database.open(dsn)
    try:
        identity = await database.identity()
        assert identity is not None, "whoever restores writes it last"
        stored = await stored_later_access(database)
        async with offline_member(database, identity) as node:
            later = stored or LaterAccess(node.applied_at_ms)
            lockouts = await or_failure(node, _restrict(node, await read_site_access(dsn), later))
            # Rekeying comes after, because second factors and table codes may be the later ones.
            if rekeying is not None:
                await or_failure(node, _rekey(node, database, rekeying))
            sessions = await open_sessions(dsn)
            ends = [node.keeper.commands.new(EndSession, token_hash=one) for one in sessions]
            await or_failure(node, _propose_all(node, ends))
            await _move_webhooks_on(node, await all_webhooks(dsn))
            rows = await database.state.load({k for one in lockouts for k in keys_to_name(one)})
        await mark_restore_finished(database)  # the node must be done with the log's connection
    finally:
        await database.close()
    named = tuple(name_lockout(lockout, rows) for lockout in lockouts)
    return RestoreCleanup(len(sessions), named, later.unread)


async def _restrict(node: Node, restored: SiteAccess, later: LaterAccess) -> list[Lockout]:
    """Records the restore, restricts every account and bar that differs later, and flushes."""
    new = node.keeper.commands.new
    withdrawn = {
        one for site in later.sites for one in restored.invitation_ids - site.invitation_ids
    }
    # An older release's backup is at its own level, and this member is the only one.
    await _propose_all(node, [new(SetClusterVersion, level=LEVEL_NEWEST)])
    recording = new(
        RecordRestore,
        cluster_id=node.identity.cluster_id,
        restored_to_ms=later.restored_to_ms,
        is_archive_incomplete=bool(later.unread),
        withdrawn_invitation_ids=tuple(sorted(withdrawn)),
    )
    await _propose_all(node, [recording])
    lockouts = list[Lockout]()
    for site in later.sites:
        # Bars come first, so that a long list of customers cannot crowd staff out of the record.
        commands = [
            *(new(RestrictBar, later=x) for x in _changed(restored.bars, site.bars)),
            *(new(RestrictAccount, later=x) for x in _changed(restored.accounts, site.accounts)),
        ]
        lockouts += (one for found in await _propose_all(node, commands) for one in found)
    await node.progress.wait_flushed(node.applied_index, timeout_s=_COMMAND_S_MAX)
    return list(dict.fromkeys(lockouts))


def _changed[Access](restored: Mapping[str, Access], later: Mapping[str, Access]) -> list[Access]:
    return [access for key, access in later.items() if restored.get(key, access) != access]


async def _propose_all(node: Node, commands: Sequence[AnyCommand]) -> list[Any]:
    """Returns the commands' answers. Raises NodeError if one is refused."""
    answers = list[Any]()
    for batch in itertools.batched(commands, _AT_ONCE, strict=False):
        proposals = (node.propose(command, timeout_s=_COMMAND_S_MAX) for command in batch)
        for proposed in await asyncio.gather(*proposals):
            if isinstance(proposed.result, Refused):
                raise NodeError(f"the restored bar cannot be prepared: {proposed.result.detail}")
            answers.append(proposed.result.answer)
    return answers


async def _rekey(node: Node, database: Database, rekeying: Rekeying) -> None:
    ids = Uuid7Source()
    async for row in rows_with_secrets(database.queries):
        if resealed := rekeying.replacements(row):
            command = ResealSecrets(
                id=ids.new_id(node.applied_at_ms),
                at_ms=node.applied_at_ms,
                kind=row.KIND,
                row_id=row.key.parts[0],
                resealed=resealed,
            )
            await node.propose(command, timeout_s=_COMMAND_S_MAX)


async def _move_webhooks_on(node: Node, bars: Sequence[Webhooks]) -> None:
    progress = tuple(
        WebhookProgress(
            bar_id=bar.bar_id,
            webhook_id=webhook.id,
            delivered_index=node.applied_index,
            failing_since_ms=webhook.failing_since_ms,
            is_given_up=False,
            deliveries=(),
        )
        for bar in bars
        for webhook in bar.webhooks
        if not webhook.off_since_ms
    )
    for begin in range(0, len(progress), _AT_ONCE):
        batch = progress[begin : begin + _AT_ONCE]
        command = node.keeper.commands.new(RecordDeliveries, progress=batch)
        await or_failure(node, node.propose(command, timeout_s=_COMMAND_S_MAX))
