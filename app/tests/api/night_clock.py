"""Fixtures for a member whose clock the tests can move forward."""

import datetime
from collections.abc import AsyncIterator
from zoneinfo import ZoneInfo

import pytest
from api_member import only_member
from api_scene import Http, sign_in
from member_waiting import until

from bitebyte.domain.kernel.roster import LEVEL_NEWEST
from bitebyte.main import OpenMember
from bitebyte.repository.postgres.embedded import EmbeddedPostgres
from bitebyte.service.kernel.clock import SystemClock

PARIS = ZoneInfo("Europe/Paris")


class NightClock(SystemClock):
    """A running clock that tests set in Paris local time."""

    def __init__(self) -> None:
        self._ahead_ms = 0
        today = datetime.datetime.fromtimestamp(super().now_ms() // 1000, PARIS).date()
        self._saturday = today + datetime.timedelta(days=(5 - today.weekday()) % 7 + 7)

    def now_ms(self) -> int:
        return super().now_ms() + self._ahead_ms

    def set_to(self, days: int, time: str) -> str:
        """Sets the clock to `time`, `days` days after a future Saturday. Returns the date."""
        at = datetime.datetime.combine(
            self._saturday + datetime.timedelta(days=days),
            datetime.time.fromisoformat(time),
            PARIS,
        )
        self._ahead_ms = int(at.timestamp()) * 1000 - super().now_ms()
        return at.date().isoformat()


@pytest.fixture(scope="module")
def clock() -> NightClock:
    return NightClock()


@pytest.fixture(scope="module", name="member")
async def member_at_night(
    clock: NightClock,
    postgres_server: EmbeddedPostgres,
    tmp_path_factory: pytest.TempPathFactory,
) -> AsyncIterator[OpenMember]:
    """A member that uses `clock` and has reached the newest command level."""
    folder = tmp_path_factory.mktemp("member")
    async with only_member(postgres_server, folder, clock=clock) as opened:
        await until(lambda: opened.node.cluster.cluster_version >= LEVEL_NEWEST)
        yield opened


async def sign_in_again(owner: Http) -> Http:
    """Signs the owner in again, because the session may have expired as the clock advanced."""
    return await sign_in(Http(owner.client), owner.account["email"])
