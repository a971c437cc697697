"""Tests that the work per event loop iteration is bounded, however many streams are open."""

import asyncio
import contextlib
from collections import Counter
from collections.abc import Generator, Iterable

import pytest
from api_scene import BarScene
from member_waiting import until
from test_api_many_listeners import board, ordered

from bitebyte.api.http import event_stream, view_hub
from bitebyte.api.http.event_hub import Frame
from bitebyte.api.http.event_stream import OpenStreams, Write
from bitebyte.api.http.view_hub import Topic, ViewHub
from bitebyte.domain.kernel.results import Event
from bitebyte.main import OpenMember
from bitebyte.service.notifications.events import Events, Notified
from bitebyte.telemetry.catalogue.orders import OrderMetrics
from bitebyte.telemetry.registry import Registry


class Work:
    """Counts units of work per event loop iteration."""

    def __init__(self) -> None:
        self.by_turn = Counter[int]()
        self._turn = 0
        self._is_counting = False

    def add(self) -> None:
        self.by_turn[self._turn] += 1
        if not self._is_counting:
            self._is_counting = True
            asyncio.get_running_loop().call_soon(self._next_turn)

    def _next_turn(self) -> None:
        self._turn, self._is_counting = self._turn + 1, False

    async def most_per_turn(self, total: int) -> int:
        await until(lambda: self.by_turn.total() >= total, "all the work is done")
        return max(self.by_turn.values())


class MemoryView:
    """A view whose `read` never suspends, like the menu's."""

    refresh_s: float | None = None

    def __init__(self, reads: Work) -> None:
        self._reads = reads

    def note(self, event: Event, index: int) -> float | None:
        return None

    async def read(self) -> dict[str, int]:
        self._reads.add()
        return {"item": 1}


class Inbox:
    def __init__(self, puts: Work) -> None:
        self.frames = list[Frame]()
        self._puts = puts

    def put(self, frame: Frame) -> None:
        self.frames.append(frame)
        self._puts.add()

    def end(self) -> None:
        pytest.fail("no view fails")


@contextlib.contextmanager
def joined(member: OpenMember, topics: Iterable[Topic], inbox: Inbox) -> Generator[None]:
    hub, topics = ViewHub(), list(topics)
    for topic in topics:
        hub.join(member.app.services.events, topic, inbox)
    try:
        yield
    finally:
        for topic in topics:
            hub.leave(topic, inbox)


async def test_views_that_are_due_together_are_read_a_few_at_a_time(member: OpenMember) -> None:
    reads = Work()
    topics = (Topic("menu", f"bar {n}", None, lambda: MemoryView(reads)) for n in range(400))
    with joined(member, topics, Inbox(Work())):
        assert await reads.most_per_turn(400) <= view_hub.READS_AT_ONCE_MAX


async def test_one_read_is_encoded_once_and_delivered_in_batches(member: OpenMember) -> None:
    reads, puts = Work(), Work()
    inbox = Inbox(puts)
    topics = (Topic(f"spelling {n}", "bar", None, lambda: MemoryView(reads)) for n in range(4_800))
    with joined(member, topics, inbox):
        assert await puts.most_per_turn(4_800) <= 1_000
    assert reads.by_turn.total() == 1
    assert len({id(one.data) for one in inbox.frames if b'"item"' in one.data}) == 1


async def test_streams_with_much_to_send_are_served_fewer_at_a_time(member: OpenMember) -> None:
    streams, served = OpenStreams(1, OrderMetrics(Registry())), Work()

    def send() -> None:
        served.add()
        streams.note_sent(Write([], bytes(128 * 1024)), member.app.services.events)

    for _ in range(400):
        streams.in_turn(send)
    assert await served.most_per_turn(400) == 8


async def test_resumed_stream_catches_up_over_several_loop_iterations(
    member: OpenMember, scene: BarScene, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(event_stream, "CATCH_UP_ENTRIES", 1)
    monkeypatch.setattr(event_stream, "CATCHING_UP_PER_TURN_MAX", 1)
    entries, notified_by = Work(), Events.notified_by

    async def counted(events: Events, of: Iterable[Event]) -> Notified:
        entries.add()
        return await notified_by(events, of)

    position = str(member.node.applied_index)
    placed = await ordered(scene, 6)
    monkeypatch.setattr(Events, "notified_by", counted)
    async with board(member, scene, position) as screen:
        assert await entries.most_per_turn(6) == 1
        await until(lambda: screen.orders == placed, "it has caught up")
