"""Tests that stock alerts reflect menu changes that have not been flushed yet."""

from api_scene import BarScene, open_bar

from bitebyte.domain.bars.bar import Bar
from bitebyte.main.member import OpenMember
from bitebyte.service.kernel.backend import Backend
from bitebyte.service.kernel.clock import SystemClock
from bitebyte.service.kernel.ids import Uuid7Source
from bitebyte.service.kernel.reads import ReadIntent
from bitebyte.service.notifications.bar_notices import BarWatch


async def test_ingredient_is_out_of_stock_if_too_low_for_a_newly_added_drink(
    scene: BarScene, member: OpenMember
) -> None:
    backend = Backend(
        node=member.node, queries=member.database.queries, clock=SystemClock(), ids=Uuid7Source()
    )
    opened = await open_bar(scene.merchant, gin_ml=40)
    notices = await BarWatch(backend).notices(await backend.row(Bar, (opened.id,), ReadIntent()))
    out = [one.identity for one in notices if one.topic == "stock_out" and one.is_due]
    assert out == [opened.gin]
