import datetime
import itertools
from zoneinfo import ZoneInfo

import pytest

from bitebyte.domain.bars.business_days import BusinessDays
from bitebyte.service.bars.business_days import (
    business_day,
    day_begins_at_ms,
    first_day_to_change,
    hours_between,
)

BERLIN = "Europe/Berlin"
AT_MIDNIGHT = BusinessDays("bar")
AT_FIVE = BusinessDays("bar", "05:00")
HOUR_MS = 3_600_000


def moment(text: str, timezone: str = BERLIN, *, fold: int = 0) -> int:
    """Converts local time to epoch milliseconds. `fold=1` picks the repeat of a repeated time."""
    at = datetime.datetime.fromisoformat(text).replace(tzinfo=ZoneInfo(timezone), fold=fold)
    return int(at.timestamp()) * 1000


def days_of_changes(timezone: str, year: int) -> list[datetime.date]:
    """Returns January 1 and the days around each UTC offset change in that zone and year."""
    noons = [datetime.datetime(year, 1, 1, 12, tzinfo=ZoneInfo(timezone))]
    while noons[-1].year == year:
        noons.append(noons[-1] + datetime.timedelta(days=1))
    found = {noons[0].date()}
    for before, after in itertools.pairwise(noons):
        if before.utcoffset() != after.utcoffset():
            found |= {after.date() + datetime.timedelta(days=days) for days in range(-2, 3)}
    return sorted(found)


@pytest.mark.parametrize("begins_at", ["00:00", "01:30", "02:00", "02:30", "05:00", "11:59"])
@pytest.mark.parametrize(
    ("timezone", "year"),
    [
        ("UTC", 2026),
        (BERLIN, 2026),
        ("Asia/Kathmandu", 2026),
        ("Australia/Lord_Howe", 2026),  # shifts by half an hour
        ("Africa/Cairo", 2026),  # jumps forward at midnight
        ("America/Havana", 2026),  # falls back from 01:00 to midnight
        (
            "America/Sao_Paulo",
            2018,
        ),  # jumps forward at midnight, and falls back into the previous day
        ("America/St_Johns", 2010),  # falls back at 00:01 into the previous day
        ("Pacific/Apia", 2011),  # skipped a whole day
    ],
)
def test_every_day_begins_when_the_day_before_ends(
    timezone: str, year: int, begins_at: str
) -> None:
    days = BusinessDays("bar", begins_at)
    for day in days_of_changes(timezone, year):
        begin_ms = day_begins_at_ms(day, timezone, days)
        end_ms = day_begins_at_ms(day + datetime.timedelta(days=1), timezone, days)
        assert begin_ms <= end_ms <= begin_ms + 25 * HOUR_MS
        if begin_ms < end_ms:
            assert business_day(begin_ms, timezone, days) == day
            assert business_day(end_ms - 1, timezone, days) == day


def test_time_before_the_day_start_belongs_to_the_previous_business_day() -> None:
    late = moment("2026-12-20 01:30")
    assert str(business_day(late, BERLIN, AT_FIVE)) == "2026-12-19"
    assert str(business_day(late, BERLIN, AT_MIDNIGHT)) == "2026-12-20"
    assert str(business_day(moment("2026-12-20 05:00"), BERLIN, AT_FIVE)) == "2026-12-20"


def test_business_day_has_23_or_25_hours_when_clocks_change() -> None:
    lengths = [
        day_begins_at_ms(day + datetime.timedelta(days=1), BERLIN, AT_FIVE)
        - day_begins_at_ms(day, BERLIN, AT_FIVE)
        for day in (
            datetime.date(2026, 3, 28), datetime.date(2026, 6, 1), datetime.date(2026, 10, 24),
        )
    ]  # fmt: skip
    assert lengths == [23 * HOUR_MS, 24 * HOUR_MS, 25 * HOUR_MS]


def test_day_whose_start_time_is_skipped_starts_at_the_clock_change() -> None:
    days = BusinessDays("bar", "02:30")
    begin_ms = day_begins_at_ms(datetime.date(2026, 3, 29), BERLIN, days)
    assert begin_ms == moment("2026-03-29 03:00") == moment("2026-03-29 01:59") + 60_000


def test_day_whose_start_time_repeats_starts_at_the_first_occurrence() -> None:
    days = BusinessDays("bar", "02:30")
    first, again = (moment("2026-10-25 02:30", fold=fold) for fold in (0, 1))
    assert day_begins_at_ms(datetime.date(2026, 10, 25), BERLIN, days) == first
    assert again == first + HOUR_MS
    # The clock shows a time before 02:30 again, but the new business day continues.
    at_ten_past_two_again = moment("2026-10-25 02:10", fold=1)
    assert str(business_day(at_ten_past_two_again, BERLIN, days)) == "2026-10-25"


@pytest.mark.parametrize(
    ("now", "before", "after", "first_day"),
    [
        # In the evening: the change already applies to the coming night.
        ("2026-12-19 21:00", "00:00", "05:00", "2026-12-20"),
        # After midnight: the day that began at midnight continues.
        ("2026-12-20 01:30", "00:00", "05:00", "2026-12-21"),
        # Back to midnight: a day that would already have begun keeps the old start time.
        ("2026-12-20 01:30", "05:00", "00:00", "2026-12-21"),
        ("2026-12-19 21:00", "05:00", "00:00", "2026-12-20"),
        # Too close to the day start: another node may not have applied the change yet.
        ("2026-12-19 23:59:30", "00:00", "05:00", "2026-12-21"),
    ],
)
def test_changing_the_day_start_does_not_affect_the_current_business_day(
    now: str, before: str, after: str, first_day: str
) -> None:
    days = BusinessDays("bar", before)
    now_ms = moment(now)
    told = first_day_to_change(now_ms, BERLIN, days, after)
    assert str(told) == first_day
    changed = days.with_begin(after, first_day)
    assert business_day(now_ms, BERLIN, changed) == business_day(now_ms, BERLIN, days)
    day = datetime.date(2026, 12, 15)
    for _ in range(10):
        begin_ms = day_begins_at_ms(day, BERLIN, changed)
        assert business_day(begin_ms, BERLIN, changed) == day
        assert business_day(begin_ms - 1, BERLIN, changed) == day - datetime.timedelta(days=1)
        day += datetime.timedelta(days=1)


@pytest.mark.parametrize("timezone", [BERLIN, "Asia/Kathmandu", "Australia/Lord_Howe"])
def test_hours_between_assigns_every_minute_to_its_local_hour(timezone: str) -> None:
    zone = ZoneInfo(timezone)
    for day in days_of_changes(timezone, 2026):
        begin_ms = day_begins_at_ms(day, timezone, BusinessDays("bar", "05:30"))
        end_ms = begin_ms + 24 * HOUR_MS
        hours = hours_between(begin_ms, end_ms, timezone)
        assert hours[0][0] == begin_ms
        for at_ms in range(begin_ms, end_ms, 60_000):
            shown = datetime.datetime.fromtimestamp(at_ms / 1000, zone).hour
            assert [hour for begins_ms, hour in hours if begins_ms <= at_ms][-1] == shown
