"""Tests that a lagging or partitioned node does not deny a request based on stale state.

The node is a fake whose rows appear after it catches up, like a follower's.
"""

from collections.abc import Collection
from typing import Any, cast

import pytest

from bitebyte.domain.accounts.sessions import Session
from bitebyte.domain.bars.bar import Bar
from bitebyte.domain.bars.membership import BarMember
from bitebyte.domain.kernel.entity import Entity, Key
from bitebyte.domain.kernel.names import NameClaim
from bitebyte.node.members.peer_clocks import PeerClocks
from bitebyte.node.node import Node
from bitebyte.node.types import NoLeader
from bitebyte.service.accounts.passwords import Passwords
from bitebyte.service.accounts.sessions import Sessions
from bitebyte.service.accounts.throttle import AttemptThrottle
from bitebyte.service.bars.bars import Bars
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.clock import SystemClock
from bitebyte.service.kernel.errors import Denied
from bitebyte.service.kernel.ids import Uuid7Source
from bitebyte.service.kernel.reads import Consistency, ReadIntent
from bitebyte.service.kernel.tokens import new_token, token_hash
from bitebyte.telemetry.catalogue.requests import RequestMetrics
from bitebyte.telemetry.registry import Registry

BAR = Bar("01890000-0000-7000-8000-000000000001", "night-owl", "N", "EUR", "UTC", "owner", 0)
CLAIM = NameClaim("slug", "night-owl", BAR.id)
MEMBER = BarMember(BAR.id, "owner", "owner")
OWNER = Caller("owner", "0" * 64, 2**60)
STALE = ReadIntent(Consistency.STALE, denies_at_once=True)


class LaggingNode:
    """A fake follower that has the rows only after a read barrier, which needs a leader."""

    def __init__(self, *rows: Entity, has_leader: bool = True) -> None:
        self.applied_index = 5
        self.flushed_index = 5
        self.leader_contact_age_s = 0.0
        self.clocks = PeerClocks(1, float)
        self.barriers = 0
        self._known: dict[Key, Entity] = {}
        self._coming = {row.key: row for row in rows}
        self._has_leader = has_leader

    async def read_barrier(self, *, timeout_s: float) -> int:
        self.barriers += 1
        if not self._has_leader:
            raise NoLeader("cut off")
        self._known |= self._coming
        self.applied_index = 9
        return 9

    async def rows(self, keys: Collection[Key]) -> dict[Key, Entity]:
        return {key: self._known[key] for key in keys if key in self._known}

    def row_in_memory(self, key: Key) -> Entity | None:
        return self._known.get(key)


def _backend(node: LaggingNode) -> Backend:
    return Backend(
        node=cast("Node", node),
        queries=cast("Any", None),
        clock=SystemClock(),
        ids=Uuid7Source(),
    )


def _bars(node: LaggingNode) -> Bars:
    return Bars(_backend(node))


def _sessions(node: LaggingNode) -> Sessions:
    backend = _backend(node)
    metrics = RequestMetrics(Registry())
    return Sessions(backend, Passwords(), AttemptThrottle(backend), new_token, metrics)


def _session(token: str, *, ended_at_ms: int | None = None, expires_at_ms: int = 2**60) -> Session:
    return Session(token_hash(token), "ada", 0, expires_at_ms, ended_at_ms)


@pytest.mark.parametrize("bar_ref", [BAR.id, BAR.slug])
async def test_lagging_node_catches_up_to_find_a_new_bar(bar_ref: str) -> None:
    node = LaggingNode(BAR, CLAIM, MEMBER)
    found = await _bars(node).find_as_staff(OWNER, bar_ref, ReadIntent())
    assert (found.value, found.index) == (BAR, 9)
    assert node.barriers == 1


async def test_lagging_node_catches_up_to_find_a_new_staff_member() -> None:
    node = LaggingNode(MEMBER)
    assert await _bars(node).is_staff(OWNER, BAR.id, ReadIntent())
    assert node.barriers == 1


async def test_explicitly_stale_read_is_denied_without_a_read_barrier() -> None:
    node = LaggingNode(BAR, CLAIM)
    with pytest.raises(Denied, match="bar_not_found"):
        await _bars(node).find(BAR.slug, STALE)
    assert node.barriers == 0


async def test_read_that_is_stale_by_default_catches_up_before_denying() -> None:
    node = LaggingNode(BAR, CLAIM)
    found = await _bars(node).find(BAR.slug, ReadIntent(Consistency.STALE))
    assert found.value == BAR


async def test_partitioned_node_raises_no_leader_instead_of_denying() -> None:
    node = LaggingNode(BAR, CLAIM, has_leader=False)
    with pytest.raises(NoLeader):
        await _bars(node).find(BAR.slug, ReadIntent())
    with pytest.raises(NoLeader):
        await _sessions(node).authenticate(new_token())


async def test_linearizable_read_always_uses_a_read_barrier() -> None:
    node = LaggingNode(BAR, CLAIM)
    found = await _bars(node).find(BAR.slug, ReadIntent(Consistency.LINEARIZABLE))
    assert (found.index, node.barriers) == (9, 1)


async def test_lagging_node_catches_up_to_accept_a_new_session() -> None:
    token = new_token()
    node = LaggingNode(_session(token))
    assert (await _sessions(node).authenticate(token)).account_id == "ada"
    assert node.barriers == 1
    await _sessions(node).authenticate(token)
    assert node.barriers == 1


async def test_node_without_recent_leader_contact_revalidates_a_cached_session() -> None:
    token = new_token()
    node = LaggingNode(_session(token))
    sessions = _sessions(node)
    await sessions.authenticate(token)
    node._coming = {row.key: row for row in (_session(token, ended_at_ms=1),)}  # pyright: ignore
    # With recent leader contact, the node trusts its cached session.
    await sessions.authenticate(token)
    node.leader_contact_age_s = 1.5
    assert sessions.authenticate_at_once(token) is None
    with pytest.raises(Denied, match="not_authenticated"):
        await sessions.authenticate(token)


@pytest.mark.security_check(12)
async def test_ended_or_expired_session_is_not_authenticated() -> None:
    for session in (
        _session(token := new_token(), ended_at_ms=1),
        _session(token, expires_at_ms=1),
    ):
        node = LaggingNode(session)
        with pytest.raises(Denied, match="not_authenticated"):
            await _sessions(node).authenticate(token)
        assert _sessions(node).authenticate_at_once(token) is None


async def test_malformed_token_is_refused_without_a_read_barrier() -> None:
    node = LaggingNode(has_leader=False)
    for text in ("", "x" * 42, "x" * 44, "ü" * 43, "a b" * 15):
        with pytest.raises(Denied, match="not_authenticated"):
            await _sessions(node).authenticate(text)
    assert node.barriers == 0
