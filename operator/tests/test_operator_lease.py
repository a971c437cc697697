"""Tests leader election between operators, with fake clocks."""

import asyncio

import pytest
from fake_api_server import FakeApiServer, Refused

from bitebyte_e2e.waiting import DEADLINE_S
from bitebyte_operator.kube import Kube
from bitebyte_operator.lease import DURATION_S, RENEW_DEADLINE_S, Lease, LeaseLost

SOON_S = 0.005


class Clock:
    def __init__(self, now_s: float = 0.0) -> None:
        self.now_s = now_s

    def __call__(self) -> float:
        return self.now_s


class Scene:
    """A fake API server, and a factory for Lease candidates."""

    def __init__(self, server: FakeApiServer, kube: Kube) -> None:
        self.server = server
        self._kube = kube

    def candidate(self, name: str, clock: Clock) -> Lease:
        return Lease(
            self._kube,
            namespace="operators",
            name="bitebyte-operator",
            holder=name,
            now_s=lambda: 1_800_000_000 + clock(),
            monotonic=clock,
            retry_s=SOON_S,
        )

    @property
    def holder(self) -> str:
        found = self.server.get("Lease", "operators", "bitebyte-operator")
        assert found is not None
        return found["spec"]["holderIdentity"]

    async def wait_for_requests(self, times: int) -> None:
        """Waits until the API server has received this many more requests."""
        until = len(self.server.calls) + times
        async with asyncio.timeout(DEADLINE_S):
            while len(self.server.calls) < until:
                await asyncio.sleep(SOON_S)


@pytest.fixture
def scene(server: FakeApiServer, kube: Kube) -> Scene:
    return Scene(server, kube)


async def test_standby_takes_over_after_a_full_lease_duration_without_renewal(scene: Scene) -> None:
    clock, other_clock = Clock(), Clock(5_000)
    first, second = scene.candidate("first", clock), scene.candidate("second", other_clock)
    await first.acquire()
    waiting = asyncio.create_task(second.acquire())
    await scene.wait_for_requests(2)
    other_clock.now_s += DURATION_S - 0.1
    await scene.wait_for_requests(2)
    assert not waiting.done()
    assert scene.holder == "first"
    other_clock.now_s += 0.2
    await waiting
    assert (scene.holder, second.is_held) == ("second", True)


async def test_standby_never_takes_over_from_a_renewing_holder(scene: Scene) -> None:
    clock = Clock()
    first, second = scene.candidate("first", clock), scene.candidate("second", clock)
    await first.acquire()
    keeping = asyncio.create_task(first.keep())
    waiting = asyncio.create_task(second.acquire())
    for _ in range(10):
        clock.now_s += RENEW_DEADLINE_S - 1
        await scene.wait_for_requests(6)
    assert (first.is_held, second.is_held, waiting.done()) == (True, False, False)
    for task in (keeping, waiting):
        task.cancel()
    await asyncio.gather(keeping, waiting, return_exceptions=True)


async def test_holder_that_cannot_renew_stops_before_the_lease_expires(scene: Scene) -> None:
    assert RENEW_DEADLINE_S < DURATION_S
    clock = Clock()
    lease = scene.candidate("first", clock)
    await lease.acquire()
    scene.server.before = fail
    clock.now_s += RENEW_DEADLINE_S - 0.1
    assert lease.is_held
    clock.now_s += 0.2
    assert not lease.is_held
    with pytest.raises(LeaseLost, match="could not be renewed"):
        await lease.keep()


async def test_frozen_process_has_lost_the_lease_when_it_resumes(scene: Scene) -> None:
    clock, other_clock = Clock(), Clock()
    frozen, other = scene.candidate("frozen", clock), scene.candidate("other", other_clock)
    await frozen.acquire()
    waiting = asyncio.create_task(other.acquire())
    await scene.wait_for_requests(2)  # the standby has now seen the holder, at the current time
    other_clock.now_s += DURATION_S
    await waiting
    clock.now_s += DURATION_S
    assert not frozen.is_held
    clock.now_s = 1  # even if its own clock had stopped
    with pytest.raises(LeaseLost, match="another operator"):
        await frozen.keep()


async def test_only_one_of_two_racing_candidates_acquires_the_lease(scene: Scene) -> None:
    clock = Clock()
    both = [scene.candidate(name, clock) for name in ("first", "second")]
    tasks = [asyncio.create_task(one.acquire()) for one in both]
    done, pending = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
    await scene.wait_for_requests(3)
    assert (len(done), len(pending)) == (1, 1)
    assert sum(one.is_held for one in both) == 1
    for task in pending:
        task.cancel()
    await asyncio.gather(*pending, return_exceptions=True)


async def test_released_lease_can_be_acquired_at_once(scene: Scene) -> None:
    clock = Clock()
    first, second = scene.candidate("first", clock), scene.candidate("second", clock)
    await first.acquire()
    await first.release()
    assert not first.is_held
    await second.acquire()
    assert scene.holder == "second"
    await first.release()
    assert scene.holder == "second"


async def test_acquire_retries_through_an_api_server_outage(scene: Scene) -> None:
    lease = scene.candidate("first", Clock())
    scene.server.before = fail
    acquiring = asyncio.create_task(lease.acquire())
    await scene.wait_for_requests(3)
    assert not acquiring.done()
    scene.server.before = lambda method, path: None
    await acquiring
    assert lease.is_held


def fail(method: str, path: str) -> None:
    raise Refused(500, "InternalError", f"{method} {path}")


async def test_the_lease_is_released_although_a_cancelled_renewal_arrives_late(
    scene: Scene,
) -> None:
    def renew_first(method: str, path: str) -> None:
        if method == "PUT":
            scene.server.before = lambda method, path: None
            found = scene.server.objects[path]
            scene.server.put(found | {"spec": found["spec"] | {"renewTime": "later"}})

    lease = scene.candidate("first", Clock())
    await lease.acquire()
    scene.server.before = renew_first
    await lease.release()
    assert scene.holder == ""
