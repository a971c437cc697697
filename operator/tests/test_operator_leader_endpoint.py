"""Guests reach a leader that cannot write the leader Service's EndpointSlice."""

import pytest
from decide_builders import barcluster, decided, observation
from msgspec.structs import replace
from test_operator_observe import settle

from bitebyte_operator.kube import KubeConflict
from bitebyte_operator.leader_endpoint import PUBLISH_S_MAX, LeaderEndpoint
from bitebyte_operator.model.observed import StaleEndpoint
from bitebyte_operator.model.steps import PublishLeader

SLICE = ("EndpointSlice", "bars", "night-owl-leader")
OLD_IP, NEW_IP = "10.0.0.1", "10.0.0.2"


async def write_as_leader(scene, ip, term):
    annotations = {"bitebyte.io/leader-term": str(term)}
    change = {"metadata": {"annotations": annotations}, "endpoints": [{"addresses": [ip]}]}
    await scene.kube.merge(*SLICE, change)


async def watch(scene):
    await settle(scene)
    endpoint = LeaderEndpoint(scene.kube, lambda: scene.clock_s)
    endpoint.slice = await scene.kube.get(*SLICE)
    return lambda: endpoint.check(scene.cluster, NEW_IP, term=2)


def step_for(stale):
    return decided(barcluster(), replace(observation(), stale_endpoint=stale)).step


def test_stale_endpoint_is_pointed_at_the_leader():
    step = step_for(StaleEndpoint(NEW_IP, "uid", "7"))
    assert step == PublishLeader("night-owl-0", NEW_IP, "uid", "7")


@pytest.mark.parametrize("was_written", [True, False])
async def test_repaired_endpoint_is_reported_until_the_leader_writes_it(scene, was_written):
    check = await watch(scene)
    if was_written:
        await write_as_leader(scene, OLD_IP, term=1)
    stale, faults = await check()
    assert faults == ()
    await scene.execute(step_for(stale))
    assert scene.server.get(*SLICE)["endpoints"][0]["addresses"] == [NEW_IP]

    scene.clock_s += PUBLISH_S_MAX
    stale, (fault,) = await check()
    assert stale is None
    assert "every failover depends on the operator" in fault
    await write_as_leader(scene, NEW_IP, term=2)
    assert await check() == (None, ())


async def test_later_term_is_overruled_only_if_the_confirmed_leader_stays(scene):
    check = await watch(scene)
    stale, _ = await check()
    await write_as_leader(scene, OLD_IP, term=3)
    with pytest.raises(KubeConflict):
        await scene.execute(step_for(stale))
    assert await check() == (None, ())

    scene.clock_s += PUBLISH_S_MAX
    stale, (fault,) = await check()
    assert stale.leader_ip == NEW_IP
    assert fault.endswith("delete endpointslice night-owl-leader")


async def test_edit_is_noticed_after_a_watch_event(scene):
    await settle(scene)
    await write_as_leader(scene, NEW_IP, term=2)
    endpoint = scene.observer.leader_endpoint
    assert await endpoint.check(scene.cluster, NEW_IP, term=2) == (None, ())
    await write_as_leader(scene, OLD_IP, term=2)
    assert (await endpoint.check(scene.cluster, NEW_IP, term=2)).stale is None
    endpoint.may_have_changed = True
    assert (await endpoint.check(scene.cluster, NEW_IP, term=2)).stale is not None
