"""A rollback to a version that is older than the cluster's command level."""

import pytest
from decide_builders import (
    barcluster,
    decided,
    in_progress,
    learner,
    member_id,
    message,
    name,
    observation,
    pod,
    previous_status,
    reasons,
    voter,
)
from msgspec.structs import replace
from test_operator_hidden_failures import screens, warnings_of

from bitebyte_operator.model.decision import Decision
from bitebyte_operator.model.observed import ConfirmedMembers
from bitebyte_operator.model.steps import DeletePod, Wait

LEVEL = 20
NEW_ID = "902"


def rejoining(level: int | None, *, is_spec_corrected: bool = False) -> Decision:
    """The third member has a new volume, and its successor supports `level`."""
    successor = replace(learner(2, id=NEW_ID), replaces=member_id(2), level=level)
    seen = observation(
        [
            pod(0, new=is_spec_corrected),
            pod(1, new=is_spec_corrected),
            pod(2, new=not is_spec_corrected, ready=False, answers=True, id=NEW_ID),
        ],
        [voter(0), voter(1), voter(2, healthy=False), successor],
    )
    assert isinstance(seen.members, ConfirmedMembers)
    seen = replace(seen, members=replace(seen.members, level=LEVEL))
    repair = in_progress("Repair", name(2), member_id=NEW_ID)
    return decided(barcluster(), seen, previous_status(operation=repair))


def test_successor_that_is_too_old_is_reported_with_the_advice_to_roll_forward() -> None:
    decision = rejoining(LEVEL - 1)
    assert isinstance(decision.step, Wait)
    assert reasons(decision)["Ready"] == ("False", "VersionTooOld")
    assert warnings_of(decision) == ["VersionTooOld"]
    _, explained = screens(barcluster(), decision)
    assert "supports command level 19, but the cluster is at level 20" in explained
    assert "Roll forward" in explained
    for promise in ("automatically", "is catching up", "is replacing it"):
        assert promise not in explained


def test_rolling_forward_recreates_the_successor_that_is_too_old() -> None:
    step = rejoining(LEVEL - 1, is_spec_corrected=True).step
    assert isinstance(step, DeletePod)
    assert step.name == name(2)


@pytest.mark.parametrize("level", [None, LEVEL, LEVEL + 1])
def test_successor_that_can_catch_up_is_left_to_do_so(level: int | None) -> None:
    assert reasons(rejoining(level))["Degraded"] == ("True", "MemberLost")
    decision = rejoining(level, is_spec_corrected=True)
    assert isinstance(decision.step, Wait)
    assert "is catching up" in message(decision, "Progressing")


def test_rollback_stops_at_the_first_voter_that_starts_but_is_too_old() -> None:
    """A release may raise the level without a migration, which would stop the older program."""
    seen = observation(
        [pod(0, new=False), pod(1, new=False), pod(2)],
        [voter(0), voter(1), replace(voter(2), level=LEVEL - 1)],
    )
    assert isinstance(seen.members, ConfirmedMembers)
    decision = decided(barcluster(), replace(seen, members=replace(seen.members, level=LEVEL)))
    assert isinstance(decision.step, Wait)
    assert reasons(decision)["Progressing"] == ("False", "UpgradeRefused")
