"""Tests the cluster row: its members, its retired IDs and its command level."""

from typing import Any

import msgspec

from bitebyte.domain.accounts.sessions import EndSession
from bitebyte.domain.cluster.membership import (
    ChangeMembers,
    Checkpoint,
    DescribeMembers,
    SetClusterVersion,
    WishVote,
    apply_configuration,
    cluster_of,
)
from bitebyte.domain.codec import decode_command, encode_command
from bitebyte.domain.commands import HANDLERS, level_of
from bitebyte.domain.kernel.results import Accepted, Applied, Refused
from bitebyte.domain.kernel.roster import LEVEL_FIRST, LEVEL_NEWEST, Cluster, ClusterMember
from bitebyte.domain.memory import MemoryState

ONE, TWO, THREE = 2**62 + 1, 2**62 + 2, 2**62 + 3


def member(member_id: int, **changes: Any) -> ClusterMember:
    known = ClusterMember(member_id, f"node-{member_id % 8}", f"127.0.0.1:{7000 + member_id % 8}")
    return msgspec.structs.replace(known, **changes)


class Scene:
    """An in-memory state that applies commands and membership changes."""

    def __init__(self) -> None:
        self.state = MemoryState()

    def command(self, kind: type[Any], **fields: Any) -> Applied:
        command = kind(id="0199c82c-0000-7000-8000-000000000001", at_ms=1, **fields)
        return self.state.execute(decode_command(encode_command(command)))

    def change(self, *, removed: tuple[int, ...] = (), **fields: Any) -> Applied:
        command = ChangeMembers(id="0199c82c-0000-7000-8000-000000000001", at_ms=1, **fields)
        applied = apply_configuration(self.state, command, removed_ids=removed)
        self.state.store(applied.changes)
        return applied

    @property
    def cluster(self) -> Cluster:
        return cluster_of(self.state)


def test_describe_members_updates_by_id_and_keeps_members_sorted() -> None:
    scene = Scene()
    scene.command(DescribeMembers, members=(member(TWO), member(ONE)))
    assert scene.cluster.members == (member(ONE), member(TWO))
    scene.command(DescribeMembers, members=(member(TWO, peer_address="10.0.0.9:7080"),))
    assert scene.cluster.member(TWO) == member(TWO, peer_address="10.0.0.9:7080")


def test_describing_a_member_with_the_same_data_changes_nothing() -> None:
    scene = Scene()
    scene.command(DescribeMembers, members=(member(ONE),))
    assert scene.command(DescribeMembers, members=(member(ONE),)).changes == ()


def test_address_change_keeps_a_learners_promotion_and_replacement_fields() -> None:
    scene = Scene()
    scene.change(added=(member(ONE, wants_vote=True, replaces_id=TWO),))
    scene.command(DescribeMembers, members=(member(ONE, peer_address="10.0.0.9:7080"),))
    known = scene.cluster.member(ONE)
    assert known is not None
    assert (known.wants_vote, known.replaces_id) == (True, TWO)
    assert known.peer_address == "10.0.0.9:7080"


def test_removed_member_id_cannot_be_added_again() -> None:
    scene = Scene()
    scene.change(added=(member(ONE), member(TWO)))
    scene.change(removed=(ONE,))
    assert scene.cluster.members == (member(TWO),)
    assert scene.cluster.retired_ids == (ONE,)
    scene.command(DescribeMembers, members=(member(ONE),))
    scene.change(added=(member(ONE),))
    assert scene.cluster.members == (member(TWO),)


def test_removing_an_undescribed_member_still_retires_its_id() -> None:
    scene = Scene()
    scene.change(removed=(THREE,))
    scene.change(removed=(THREE,))
    assert scene.cluster.retired_ids == (THREE,)


def test_removing_the_replaced_member_clears_replaces_id() -> None:
    scene = Scene()
    scene.change(added=(member(ONE), member(TWO, wants_vote=True, replaces_id=ONE)))
    scene.change(removed=(ONE,))
    assert scene.cluster.members == (member(TWO, wants_vote=True),)


def test_wants_vote_is_stored_and_cleared_by_a_demotion() -> None:
    scene = Scene()
    scene.change(added=(member(ONE),))
    scene.command(WishVote, member_id=ONE, wants_vote=True)
    assert scene.cluster.members == (member(ONE, wants_vote=True),)
    scene.change(demoted_ids=(ONE,))
    assert scene.cluster.members == (member(ONE),)


def test_vote_request_for_an_unknown_member_is_refused() -> None:
    refused = Scene().command(WishVote, member_id=ONE, wants_vote=True)
    assert isinstance(refused.result, Refused)
    assert refused.result.code == "member_not_found"
    assert refused.changes == ()


def test_cluster_version_never_decreases() -> None:
    scene = Scene()
    assert scene.cluster.cluster_version == LEVEL_FIRST
    scene.command(SetClusterVersion, level=LEVEL_NEWEST)
    scene.command(SetClusterVersion, level=LEVEL_FIRST)
    assert scene.cluster.cluster_version == LEVEL_NEWEST


def test_change_members_outside_a_raft_configuration_change_is_refused() -> None:
    scene = Scene()
    refused = scene.command(ChangeMembers, added=(member(ONE),))
    assert isinstance(refused.result, Refused)
    assert scene.cluster == Cluster()


def test_a_checkpoint_changes_nothing() -> None:
    applied = Scene().command(Checkpoint)
    assert isinstance(applied.result, Accepted)
    assert applied.changes == ()


def test_every_command_has_a_supported_level() -> None:
    assert all(LEVEL_FIRST <= one.level <= LEVEL_NEWEST for one in HANDLERS.values())
    assert level_of(Checkpoint(id="", at_ms=0)) == 2
    assert level_of(EndSession(id="", at_ms=0, token_hash="")) == LEVEL_FIRST
