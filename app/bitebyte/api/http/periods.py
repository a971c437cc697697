"""Query parameters for the period of business days that a report or an export covers."""

import datetime
import re
from collections.abc import Awaitable, Callable
from typing import Annotated, Final

from fastapi import Depends, Query
from fastapi.exceptions import RequestValidationError
from pydantic import AfterValidator

from bitebyte.service.sales.reports import PERIOD_DAYS_MAX, Period

_DAY: Final = re.compile(r"20[0-9]{2}-[0-9]{2}-[0-9]{2}")
"""Restricted to this century, so that date and time zone arithmetic cannot overflow."""


def _check_day(text: str) -> str:
    try:
        if _DAY.fullmatch(text) is None:
            raise ValueError(text)
        datetime.date.fromisoformat(text)
    except ValueError:
        raise ValueError("must be a date in this century, such as `2026-12-31`") from None
    return text


Day = Annotated[str, AfterValidator(_check_day)]


def _period_in(
    first_name: str, last_name: str, default: str = "the last seven days"
) -> Callable[..., Awaitable[Period | None]]:
    async def period(
        first: Annotated[
            Day | None,
            Query(alias=first_name, description=f"First business day. Requires `{last_name}`."),
        ] = None,
        last: Annotated[
            Day | None,
            Query(
                alias=last_name,
                description=f"Last business day, for a period of at most {PERIOD_DAYS_MAX} days. "
                f"Default period: {default}.",
            ),
        ] = None,
    ) -> Period | None:
        if first is None and last is None:
            return None
        if first is None or last is None:
            missing = first_name if first is None else last_name
            raise _unusable(missing, "is required: give both the first and the last day")
        asked = Period(datetime.date.fromisoformat(first), datetime.date.fromisoformat(last))
        if not 0 <= (asked.last - asked.first).days < PERIOD_DAYS_MAX:
            raise _unusable(
                last_name, f"must be 0 to {PERIOD_DAYS_MAX - 1} days after `{first_name}`"
            )
        return asked

    return period


def _unusable(name: str, message: str) -> RequestValidationError:
    return RequestValidationError([{"type": "value_error", "loc": ("query", name), "msg": message}])


WithPeriod = Annotated[Period | None, Depends(_period_in("from", "to"))]
WithDays = Annotated[Period | None, Depends(_period_in("first_day", "last_day"))]
"""Like `WithPeriod`, but the parameters are named after the response's fields."""
WithinPeriod = Annotated[Period | None, Depends(_period_in("from", "to", "all days"))]
"""Like `WithPeriod`, as a list's filter."""
