"""Tests that a time zone change keeps past business days and never repeats one."""

import datetime
from itertools import permutations

import pytest

from bitebyte.domain.bars.business_days import BusinessDays
from bitebyte.service.bars.business_days import (
    business_day,
    day_begins_at_ms,
    first_day_to_change,
    hours_between,
)

HOUR_MS = 3_600_000
START_MS = int(datetime.datetime(2026, 3, 28, 0, 10, tzinfo=datetime.UTC).timestamp()) * 1000
"""The day before daylight saving time starts in Europe."""
ZONES = ("Europe/Paris", "Asia/Kolkata", "Pacific/Kiritimati", "Pacific/Pago_Pago")
AT_FIVE = BusinessDays("bar", "05:00")


def moved(days: BusinessDays, old: str, new: str, at_ms: int) -> BusinessDays:
    from_day = first_day_to_change(at_ms, old, days, days.begins_at, new_timezone=new)
    return days.leaving_timezone(old, at_ms, from_day.isoformat())


@pytest.mark.part("components")
@pytest.mark.part("product", cases=["Europe/Paris-Pacific/Kiritimati"], order=7)
@pytest.mark.parametrize(("old", "new"), list(permutations(ZONES, 2)))
def test_past_days_and_hours_stay_and_later_days_follow_the_new_zone(old: str, new: str) -> None:
    for now_ms in range(START_MS, START_MS + 24 * HOUR_MS, HOUR_MS):
        days = moved(AT_FIVE, old, new, now_ms)
        past = range(now_ms - 48 * HOUR_MS, now_ms + 1, HOUR_MS)
        for at_ms in past:
            day = business_day(at_ms, old, AT_FIVE)
            assert business_day(at_ms, new, days) == day
            assert day_begins_at_ms(day, new, days) == day_begins_at_ms(day, old, AT_FIVE)
        assert hours_between(past[0], now_ms, new, days) == hours_between(past[0], now_ms, old)
        coming = range(now_ms, now_ms + 72 * HOUR_MS, HOUR_MS)
        dates = [business_day(at_ms, new, days) for at_ms in coming]
        assert dates == sorted(dates)
        assert dates[-1] == business_day(coming[-1], new, AT_FIVE)


def test_each_period_keeps_its_zone_through_later_changes() -> None:
    first, second, third, _ = ZONES
    later_ms = START_MS + 240 * HOUR_MS
    days = moved(moved(AT_FIVE, first, second, START_MS), second, third, later_ms)
    days = days.with_begin("06:00", "2026-05-01")
    moments = (START_MS - 1, START_MS, later_ms)
    assert [days.timezone_at(at_ms, third) for at_ms in moments] == [first, second, third]
    dates = ("2026-03-01", "2026-04-01", "2026-04-20")
    assert [days.timezone_of(day, third) for day in dates] == [first, second, third]
