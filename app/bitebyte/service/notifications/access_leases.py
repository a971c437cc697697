"""Saves repeating a stream's access check while the rows that it read are unchanged."""

from typing import Final

import msgspec

from bitebyte.domain.accounts.account import Account
from bitebyte.domain.accounts.moderation_status import BarStanding
from bitebyte.domain.accounts.sessions import Session
from bitebyte.domain.bars.membership import BarMember
from bitebyte.domain.kernel.entity import Entity, Key
from bitebyte.domain.kernel.view import NotLoaded
from bitebyte.service.accounts.sessions import Sessions
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.notifications.events import Audience

LEASE_MS: Final = 20_000
"""Even unchanged access is checked this often, because the check also records a session's use."""


class AccessLease(msgspec.Struct, frozen=True, gc=False):
    """The rows with which a viewer passed the check, and the time for which that stands."""

    rows: tuple[tuple[Key, Entity | None], ...]
    since_ms: int
    until_ms: int
    has_session: bool


class LeaseRound:
    """Grants and verifies leases at one moment. Do not keep it across an `await`."""

    def __init__(self, backend: Backend, sessions: Sessions) -> None:
        self._row = backend.node.loaded_row
        self._now_ms = backend.now_ms()
        self._is_in_touch = sessions.is_in_touch()

    def grant(self, caller: Caller | None, audience: Audience) -> AccessLease | None:
        """Returns a lease for a viewer who has just passed the check. A PIN session gets none,
        because it locks when idle."""
        keys = [BarStanding.at(audience.bar_id)] if audience.bar_id else []
        until_ms = self._now_ms + LEASE_MS
        if caller is not None:
            if caller.pin_bar_id:
                return None
            until_ms = min(until_ms, caller.expires_at_ms)
            keys.append(Session.at(caller.token_hash))
            if audience.viewer == "staff":
                keys += Account.at(caller.account_id), BarMember.at(audience.id, caller.account_id)
        try:
            rows = tuple((key, self._row(key)) for key in keys)
        except NotLoaded:
            return None
        return AccessLease(rows, self._now_ms, until_ms, has_session=caller is not None)

    def holds(self, lease: AccessLease) -> bool:
        """Returns whether the lease still stands. False means that the check must be repeated."""
        try:
            for key, row in lease.rows:
                if self._row(key) is not row:
                    return False
        except NotLoaded:
            return False
        is_in_time = lease.since_ms <= self._now_ms < lease.until_ms
        return is_in_time and (self._is_in_touch or not lease.has_session)
