"""Leadership leaves a cordoned machine, if the operator may read Nodes."""

from typing import Any

import pytest
from decide_builders import decided, member_id, name, observation, pod, reasons, voter
from fake_api_server import FakeApiServer, Refused
from msgspec.structs import replace

from bitebyte_operator.kube import Kube
from bitebyte_operator.machines import FORBIDDEN_RETRY_S, REFRESH_S, Machine, Machines
from bitebyte_operator.model.observed import Observed
from bitebyte_operator.model.steps import TransferLeader, Wait

CORDONS = {"x": True, ".": False, "?": None}
PODS = [replace(pod(0), node="a")]


def cordoned(machines: str, *, leader: int = 0, down: int = -1, outdated: int = -1) -> Observed:
    """Builds an observation from one sign per member: cordoned, schedulable or unknown."""
    pods = [
        replace(pod(number, new=number != outdated), is_node_cordoned=CORDONS[sign])
        for number, sign in enumerate(machines)
    ]
    return observation(pods, [voter(n, healthy=n != down) for n in range(3)], leader=leader)


def test_leadership_leaves_a_cordoned_machine() -> None:
    assert decided(observed=cordoned("x..")).step == TransferLeader("100", "101", name(1))


@pytest.mark.parametrize(("machines", "down"), [("xx.", -1), ("x?.", -1), ("x..", 1)])
def test_leadership_moves_once_to_a_fit_voter_on_a_schedulable_machine(
    machines: str, down: int
) -> None:
    decision = decided(observed=cordoned(machines, down=down))
    assert decision.step == TransferLeader(member_id(0), member_id(2), name(2))
    assert reasons(decision)["Progressing"] == ("False", "Settled")
    assert isinstance(decided(observed=cordoned(machines, leader=2, down=down)).step, Wait)


@pytest.mark.parametrize("machines", ["xxx", "x??", "???", "?..", ".xx"])
def test_leadership_stays_without_a_better_machine(machines: str) -> None:
    assert isinstance(decided(observed=cordoned(machines)).step, Wait)


def test_a_cordon_does_not_undo_the_transfer_that_a_rollout_needs() -> None:
    assert decided(observed=cordoned(".xx", leader=1, outdated=0)).rule == "upgrade_one_pod"


@pytest.mark.parametrize(
    ("spec", "is_cordoned"),
    [
        ({"unschedulable": True}, True),
        ({"taints": [{"key": "karpenter.sh/disrupted"}]}, True),
        ({"taints": [{"key": "dedicated"}]}, False),
    ],
)
async def test_a_cordon_or_an_autoscalers_taint_is_noticed_within_seconds(
    server: FakeApiServer, kube: Kube, spec: dict[str, Any], is_cordoned: bool
) -> None:
    now_s = 0.0
    machines = Machines(kube, lambda: now_s)
    node = {"kind": "Node", "metadata": {"name": "a", "namespace": ""}}
    server.put(node)
    assert await machines.of_pods(PODS) == {"a": Machine(is_cordoned=False)}
    server.put(node | {"spec": spec})
    now_s += REFRESH_S
    assert await machines.of_pods(PODS) == {"a": Machine(is_cordoned=is_cordoned)}


async def test_without_permission_cordons_are_unknown_and_nodes_are_rarely_requested(
    server: FakeApiServer, kube: Kube
) -> None:
    def forbid(method: str, path: str) -> None:
        raise Refused(403, "Forbidden", f"{method} {path}")

    server.before, now_s = forbid, 0.0
    machines = Machines(kube, lambda: now_s)
    for elapsed_s, requests in ((0.0, 1), (REFRESH_S, 1), (FORBIDDEN_RETRY_S, 2)):
        now_s = elapsed_s
        assert await machines.of_pods(PODS) == {"a": Machine()}
        assert len(server.calls) == requests
