import pytest
from decide_builders import NO_LEADER, barcluster, decided, observation, pod, reasons, voter
from msgspec.structs import replace

from bitebyte_kubectl.cluster import ClusterState
from bitebyte_kubectl.kubectl import Kubectl
from bitebyte_kubectl.operator_liveness import OperatorLiveness
from bitebyte_kubectl.status_tables import format_status
from bitebyte_operator.model.observed import Observed
from bitebyte_operator.parsing import read_pod


def placed(machines: str, zones: str, down: int = -1) -> Observed:
    """Builds an observation from one letter per member for its machine and zone. A space means
    unknown."""
    pods = [
        replace(pod(n), node=machine, zone=zones[n].strip()) for n, machine in enumerate(machines)
    ]
    return observation(pods, [voter(n, healthy=n != down) for n in range(len(pods))])


@pytest.mark.parametrize(
    ("machines", "zones", "down", "tolerated", "warns"),
    [
        ("a", "x", -1, (0, 0, 0), False),
        ("abc", "xyz", -1, (1, 1, 1), False),
        ("abc", "xy ", -1, (1, 1, None), False),
        ("aab", "xxy", -1, (1, 0, 0), True),
        ("aaa", "xxx", -1, (1, 0, 0), True),
        ("abcab", "xyyxy", -1, (2, 1, 0), False),
        ("abcab", "xyzxy", 2, (1, 0, 0), False),
        ("abcde", "xyzxy", -1, (2, 2, 1), False),
        ("abcdeff", "xyzxyzz", -1, (3, 2, 1), False),
    ],
)
def test_tolerance_assumes_that_the_fullest_domains_fail(
    machines: str, zones: str, down: int, tolerated: tuple[int | None, ...], warns: bool
) -> None:
    status = decided(barcluster(len(machines)), placed(machines, zones, down)).status
    found = (status.fault_tolerance, status.machine_fault_tolerance, status.zone_fault_tolerance)
    assert (found, bool(status.placement_warning)) == (tolerated, warns)


def test_a_quorum_on_one_machine_is_announced_once_and_clears() -> None:
    crowded = placed("aba", "xxx")
    first = decided(observed=crowded)
    [event] = [one for one in first.events if one.reason == "QuorumOnOneMachine"]
    assert first.status.placement_warning.startswith("2 of 3 voters run on a.")
    assert reasons(first)["Ready"] == ("True", "AllReady")
    election = decided(observed=replace(crowded, members=NO_LEADER), status=first.status)
    assert event not in decided(observed=crowded, status=election.status).events
    assert not decided(status=first.status).status.placement_warning


def test_a_pods_own_label_gives_its_zone() -> None:
    name = pod(0).name
    labels = {"statefulset.kubernetes.io/pod-name": name, "topology.kubernetes.io/zone": "west"}
    metadata = {"name": name, "uid": "1", "resourceVersion": "1", "labels": labels}
    found = read_pod({"metadata": metadata}, barcluster())
    assert found is not None
    assert found.zone == "west"


def test_kubectl_bar_shows_tolerance_zones_and_the_warning() -> None:
    status = decided(observed=placed("aba", "xyx")).status
    screen = format_status(
        ClusterState(Kubectl(), {}, barcluster(), status), OperatorLiveness("bars", True, "running")
    )
    assert "1 member, 0 machines, 0 zones" in screen
    assert "Warning: 2 of 3 voters run on a." in screen
    assert [line[-1] for line in screen.splitlines() if "Healthy" in line] == list("xyx")
