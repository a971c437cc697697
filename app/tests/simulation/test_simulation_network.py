"""Tests ordering, loss, duplication, cuts and clogs in the simulated network."""

from random import Random

import pytest

from bitebyte.raft.messages import MsgTimeoutNow
from bitebyte_simulation.loop import Scheduler, SimulatedLoop
from bitebyte_simulation.network import Network
from bitebyte_simulation.plan import NetworkOptions


class Scene:
    def __init__(self) -> None:
        self.scheduler = Scheduler()
        self.got: list[tuple[int, int, int]] = []
        self.network = Network(
            SimulatedLoop(self.scheduler, "world"), Random(1), deliver=self._deliver
        )

    def _deliver(self, sender: int, receiver: int, batch: object) -> None:
        assert isinstance(batch, tuple)
        self.got.append((sender, receiver, batch[0].term))

    def send(self, sender: int, receiver: int, number: int) -> None:
        self.network.send(
            sender, receiver, (MsgTimeoutNow(to=receiver, sender=sender, term=number),)
        )

    def run(self, for_s: float = 5.0) -> None:
        self.scheduler.run_until(self.scheduler.now_s + for_s, lambda: False)


@pytest.fixture
def scene() -> Scene:
    return Scene()


def test_link_delivers_messages_in_order(scene: Scene) -> None:
    for number in range(50):
        scene.send(1, 2, number)
    scene.run()
    assert [number for _, _, number in scene.got] == list(range(50))


def test_reordering_lets_later_messages_overtake_earlier_ones(scene: Scene) -> None:
    scene.network.options = NetworkOptions(reordering=0.5)
    for number in range(50):
        scene.send(1, 2, number)
    scene.run()
    arrived = [number for _, _, number in scene.got]
    assert sorted(arrived) == list(range(50)) != arrived


def test_network_loses_and_duplicates_messages_as_configured(scene: Scene) -> None:
    scene.network.options = NetworkOptions(loss=0.5, duplication=0.5)
    for number in range(200):
        scene.send(1, 2, number)
    scene.run()
    arrived = [number for _, _, number in scene.got]
    assert 60 < len(set(arrived)) < 140
    assert len(arrived) > len(set(arrived))


def test_cut_is_one_way_and_drops_in_flight_messages(scene: Scene) -> None:
    scene.send(1, 2, 7)
    scene.network.cut([(1, 2)])
    scene.send(1, 2, 8)
    scene.send(2, 1, 9)
    scene.run()
    assert scene.got == [(2, 1, 9)]


def test_link_stays_cut_until_all_overlapping_cuts_end(scene: Scene) -> None:
    scene.network.cut([(1, 2)])
    scene.network.cut([(1, 2)])
    scene.network.mend([(1, 2)])
    scene.send(1, 2, 1)
    scene.network.mend([(1, 2)])
    scene.send(1, 2, 2)
    scene.run()
    assert scene.got == [(1, 2, 2)]


def test_clogged_link_holds_messages_until_it_is_unclogged(scene: Scene) -> None:
    scene.network.clog((1, 2))
    for number in range(5):
        scene.send(1, 2, number)
    scene.run()
    assert scene.got == []
    scene.network.unclog((1, 2))
    scene.run()
    assert [number for _, _, number in scene.got] == list(range(5))


def test_heal_ends_all_loss_cuts_and_clogs(scene: Scene) -> None:
    scene.network.options = NetworkOptions(loss=1.0)
    scene.network.extra_loss = 1.0
    scene.network.cut([(1, 2)])
    scene.network.clog((2, 1))
    scene.network.heal()
    scene.send(1, 2, 1)
    scene.send(2, 1, 2)
    scene.run()
    assert sorted(scene.got) == [(1, 2, 1), (2, 1, 2)]
