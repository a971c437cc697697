import pytest
from decide_builders import (
    NOW_S,
    barcluster,
    decided,
    in_progress,
    observation,
    pod,
    previous_status,
    settled,
    voter,
)

from bitebyte_operator.model.status import StatusRecord
from bitebyte_operator.status import (
    UnreadableStatus,
    is_same_status,
    read_status,
    status_patch,
    write_status,
)

RECORDS = {
    "of a new one": StatusRecord(),
    "at rest": settled().status,
    "while a member is away": decided(
        observed=observation(
            [pod(0), pod(1), pod(2, ready=False)], [voter(0), voter(1), voter(2, healthy=False)]
        )
    ).status,
    "with an operation": previous_status(
        operation=in_progress("ScaleUp", "night-owl-3", member_id="9")
    ),
}


@pytest.mark.parametrize("record", RECORDS.values(), ids=RECORDS.keys())
def test_status_round_trips(record: StatusRecord) -> None:
    written = write_status(record)
    assert read_status({"status": written}) == record
    assert is_same_status({"status": written}, record)


def test_timestamps_are_rfc_3339_in_whole_seconds() -> None:
    written = write_status(settled(now_s=NOW_S + 0.75).status)
    times = {one["lastTransitionTime"] for one in written["conditions"]}
    assert "1970-01-12T13:46:40Z" in times


def test_unknown_values_are_omitted() -> None:
    assert write_status(StatusRecord()) == {
        "observedGeneration": 0,
        "replicas": 0,
        "readyReplicas": 0,
        "voters": 0,
        "learners": 0,
        "faultTolerance": 0,
    }


def test_is_same_status_detects_a_change() -> None:
    before = settled().status
    after = decided(
        observed=observation([pod(0), pod(1), pod(2, ready=False)]), status=before
    ).status
    assert not is_same_status({"status": write_status(before)}, after)


def test_status_patch_has_uid_and_version_preconditions() -> None:
    patch = status_patch(barcluster(), settled().status)
    assert patch["metadata"]["resourceVersion"] == "55"
    assert patch["metadata"]["uid"] == "bar-uid"


@pytest.mark.parametrize(
    "found",
    [
        {"conditions": "none"},
        {"voters": "three"},
        {"operation": {"type": "Dance"}},
        {"conditions": [{"lastTransitionTime": "yesterday"}]},
    ],
)
def test_malformed_status_raises_unreadable_status(found: dict[str, object]) -> None:
    with pytest.raises(UnreadableStatus, match="status: "):
        read_status({"status": found})
