from typing import Any

import pytest
from bar_scene import BarScene, takes

from bitebyte.domain.bars.bar_commands import OpenBar
from bitebyte.domain.bars.business_day_commands import SetDayBegin
from bitebyte.domain.bars.business_days import BEGINNINGS_KEPT, BusinessDays, DayBegin
from bitebyte.domain.kernel.audit_event import AuditChange, AuditEvent
from bitebyte.domain.kernel.view import find_or

SATURDAY, SUNDAY, MONDAY = "2026-12-19", "2026-12-20", "2026-12-21"


def open_bar_command(scene: BarScene, **fields: str) -> OpenBar:
    told = {"name": "Day", "slug": "day", "currency": "EUR", "timezone": "UTC"}
    return scene.command(OpenBar, **{**told, "day_begins_at": "05:00", **fields})


def set_day_start_command(
    scene: BarScene, begins_at: str, from_day: str, **fields: Any
) -> SetDayBegin:
    return scene.command(SetDayBegin, day_begins_at=begins_at, from_day=from_day, **fields)


def last_audited(scene: BarScene) -> AuditEvent:
    return [row for row in scene.state.rows.values() if isinstance(row, AuditEvent)][-1]


def test_new_bar_stores_its_business_day_start_time(scene: BarScene) -> None:
    command = open_bar_command(scene)
    bar = scene.accepted(command).answer
    assert bar is not None
    assert find_or(scene.state, BusinessDays(bar.id)) == BusinessDays(bar.id, "05:00")
    assert last_audited(scene).action == "create_bar"
    # The scene's own bar was created with the older command, which has no start time.
    assert find_or(scene.state, BusinessDays(scene.bar_id)).begins_at == "00:00"


@pytest.mark.parametrize("begins_at", ["", "5:00", "12:00", "23:59", "05:60", "05:00 "])
def test_day_start_time_must_be_a_valid_time_before_noon(scene: BarScene, begins_at: str) -> None:
    for refused in (
        scene.refused(open_bar_command(scene, day_begins_at=begins_at)),
        scene.refused(set_day_start_command(scene, begins_at, SUNDAY)),
    ):
        assert refused.code == "invalid_bar"
        assert refused.errors[0].pointer == "/day_begins_at"


def test_only_owners_change_the_day_start_and_the_change_is_audited(scene: BarScene) -> None:
    stranger = set_day_start_command(scene, "05:00", SUNDAY, actor_id=scene.guest_id)
    assert scene.refused(stranger).code == "bar_not_found"
    assert scene.refused(set_day_start_command(scene, "05:00", "tomorrow")).code == "invalid_bar"
    days = scene.accepted(set_day_start_command(scene, "05:00", SUNDAY)).answer
    assert days is not None
    assert (days.begin_of(SATURDAY), days.begin_of(SUNDAY)) == ("00:00", "05:00")
    audited = last_audited(scene)
    assert audited.action == "set_day_begin"
    assert AuditChange("begins_at", "00:00", "05:00") in audited.changes


def test_pending_day_start_change_is_replaced_by_the_next_change() -> None:
    days = BusinessDays("bar").with_begin("05:00", MONDAY)
    assert days.with_begin("04:00", SUNDAY) == BusinessDays(
        "bar", "04:00", SUNDAY, (DayBegin("", "00:00"),)
    )
    assert days.with_begin("00:00", MONDAY) == BusinessDays("bar")


def test_history_of_day_start_changes_is_bounded() -> None:
    days = BusinessDays("bar")
    for number in range(BEGINNINGS_KEPT + 5):
        days = days.with_begin(f"0{number % 9}:30", f"2026-01-{number + 1:02}")
    assert len(days.earlier) == BEGINNINGS_KEPT - 1
    assert days.begin_of("2020-01-01") == days.earlier[0].begins_at


def test_order_numbers_continue_if_an_order_has_the_previous_business_day(scene: BarScene) -> None:
    drink = scene.product(takes(scene.ingredient("Gin", "1000"), "50"))

    def ordered(day: str) -> tuple[str, int]:
        order = scene.accepted(scene.place_command((drink, 1), business_day=day)).answer
        assert order is not None
        return order.business_day, order.number

    # A node that has not applied the change, or whose clock is behind, sends the previous day.
    told = [ordered(day) for day in (SATURDAY, SATURDAY, SUNDAY, SATURDAY, SUNDAY, MONDAY)]
    assert told == [
        (SATURDAY, 1), (SATURDAY, 2), (SUNDAY, 1), (SUNDAY, 2), (SUNDAY, 3), (MONDAY, 1),
    ]  # fmt: skip
