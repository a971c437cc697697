"""Of several operators one acts: the Lease, with clocks that the test sets."""

import asyncio
from collections.abc import Awaitable, Callable

import pytest
from small_api_server import Refused, SmallApiServer, kube_of, small_api_server

from bitebyte_e2e.waiting import DEADLINE_S
from bitebyte_operator.kube import Kube
from bitebyte_operator.lease import DURATION_S, RENEW_DEADLINE_S, Lease, LeaseLost

SOON_S = 0.005


class Clock:
    """Time of one machine."""

    def __init__(self, now_s: float = 0.0) -> None:
        self.now_s = now_s

    def __call__(self) -> float:
        return self.now_s


class Scene:
    """An API server, and operators that want the Lease."""

    def __init__(self, server: SmallApiServer, kube: Kube) -> None:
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

    async def looks(self, times: int) -> None:
        """Waits for so many more looks at the Lease."""
        until = len(self.server.calls) + times
        async with asyncio.timeout(DEADLINE_S):
            while len(self.server.calls) < until:
                await asyncio.sleep(SOON_S)


def play(scene_of: Callable[[Scene], Awaitable[None]]) -> None:
    async def once() -> None:
        async with small_api_server() as server, kube_of(server) as kube:
            await scene_of(Scene(server, kube))

    asyncio.run(once())


def test_a_standby_takes_over_when_it_has_seen_no_sign_of_life_for_the_whole_time() -> None:
    async def scene(scene: Scene) -> None:
        clock, other_clock = Clock(), Clock(5_000)
        first, second = scene.candidate("first", clock), scene.candidate("second", other_clock)
        await first.acquire()
        waiting = asyncio.create_task(second.acquire())
        await scene.looks(2)
        other_clock.now_s += DURATION_S - 0.1
        await scene.looks(2)
        assert not waiting.done()
        assert scene.holder == "first"
        other_clock.now_s += 0.2
        await waiting
        assert (scene.holder, second.is_held) == ("second", True)

    play(scene)


def test_a_standby_never_takes_over_from_one_that_renews() -> None:
    async def scene(scene: Scene) -> None:
        clock = Clock()
        first, second = scene.candidate("first", clock), scene.candidate("second", clock)
        await first.acquire()
        keeping = asyncio.create_task(first.keep())
        waiting = asyncio.create_task(second.acquire())
        for _ in range(10):
            clock.now_s += RENEW_DEADLINE_S - 1
            await scene.looks(6)
        assert (first.is_held, second.is_held, waiting.done()) == (True, False, False)
        for task in (keeping, waiting):
            task.cancel()
        await asyncio.gather(keeping, waiting, return_exceptions=True)

    play(scene)


def test_who_cannot_renew_stops_before_anybody_else_may_begin() -> None:
    async def scene(scene: Scene) -> None:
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

    assert RENEW_DEADLINE_S < DURATION_S
    play(scene)


def test_a_process_that_was_frozen_wakes_up_without_the_lease() -> None:
    async def scene(scene: Scene) -> None:
        clock, other_clock = Clock(), Clock()
        frozen, other = scene.candidate("frozen", clock), scene.candidate("other", other_clock)
        await frozen.acquire()
        waiting = asyncio.create_task(other.acquire())
        await scene.looks(2)  # the first has been noted, by the clock as it is now
        other_clock.now_s += DURATION_S
        await waiting
        clock.now_s += DURATION_S
        assert not frozen.is_held
        clock.now_s = 1  # even if its own clock had stood still
        with pytest.raises(LeaseLost, match="another operator"):
            await frozen.keep()

    play(scene)


def test_of_two_that_want_a_free_lease_at_once_one_gets_it() -> None:
    async def scene(scene: Scene) -> None:
        clock = Clock()
        both = [scene.candidate(name, clock) for name in ("first", "second")]
        tasks = [asyncio.create_task(one.acquire()) for one in both]
        done, pending = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        await scene.looks(3)
        assert (len(done), len(pending)) == (1, 1)
        assert sum(one.is_held for one in both) == 1
        for task in pending:
            task.cancel()
        await asyncio.gather(*pending, return_exceptions=True)

    play(scene)


def test_a_lease_that_is_let_go_of_is_free_at_once() -> None:
    async def scene(scene: Scene) -> None:
        clock = Clock()
        first, second = scene.candidate("first", clock), scene.candidate("second", clock)
        await first.acquire()
        await first.release()
        assert not first.is_held
        await second.acquire()
        assert scene.holder == "second"
        await first.release()
        assert scene.holder == "second"

    play(scene)


def test_it_waits_for_an_api_server_that_is_away() -> None:
    async def scene(scene: Scene) -> None:
        lease = scene.candidate("first", Clock())
        scene.server.before = fail
        acquiring = asyncio.create_task(lease.acquire())
        await scene.looks(3)
        assert not acquiring.done()
        scene.server.before = lambda method, path: None
        await acquiring
        assert lease.is_held

    play(scene)


def fail(method: str, path: str) -> None:
    raise Refused(500, "InternalError", f"{method} {path}")


def test_the_lease_is_released_although_a_cancelled_renewal_arrives_late() -> None:
    async def scene(scene: Scene) -> None:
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

    play(scene)
