"""`bitebyte clock reset` repairs a bar that once ran with its clock three years ahead."""

import asyncio
import contextlib
import sys
import time
from collections.abc import AsyncGenerator, Callable
from datetime import datetime
from pathlib import Path
from typing import Any

import pytest
import structlog
import uvloop
from admin_cluster import RUNNER
from api_member import only_member, serving
from api_scene import Http, device, open_bar, order, set_up_table, sign_in, sign_up, sit_down
from click.testing import Result

from bitebyte.api.admin.app import create_admin_app
from bitebyte.api.admin.clock import clock_router
from bitebyte.api.admin.listener import serving_admin
from bitebyte.cli import app
from bitebyte.doctor.checks import judge_running_bar
from bitebyte.doctor.cluster_report import parse_report
from bitebyte.domain.cluster.log_time import Redating, redated
from bitebyte.domain.invariants import check
from bitebyte.main import OpenMember
from bitebyte.repository.postgres.embedded import EmbeddedPostgres
from bitebyte.service.kernel.clock import SystemClock
from bitebyte_e2e.waiting import DEADLINE_S

pytestmark = pytest.mark.part("components")


HOUR_MS = 3600 * 1000
YEAR_MS = 365 * 24 * HOUR_MS


@pytest.fixture
def set_clock(monkeypatch: pytest.MonkeyPatch) -> Callable[[int], None]:
    """Starts at noon, because order numbers would start again if the business day turned."""
    to_noon_ms = 12 * HOUR_MS - int(time.time() * 1000) % (24 * HOUR_MS)
    ahead_ms = [0]
    monkeypatch.setattr(
        SystemClock, "now_ms", lambda _: int(time.time() * 1000) + to_noon_ms + ahead_ms[0]
    )
    return lambda ms: ahead_ms.__setitem__(0, ms)


def ms_of(text: str) -> int:
    return int(datetime.fromisoformat(text).timestamp() * 1000)


async def reset(member: OpenMember, *options: str, typed: str | None = None) -> Result:
    # The node shares this process with the CLI, so keep its logs out of the CLI's stdout.
    structlog.configure(logger_factory=structlog.PrintLoggerFactory(sys.__stderr__))
    assert member.log_clock is not None
    routers = [clock_router(member.log_clock)]
    admin = create_admin_app(member.node, member.database.log, is_tls=False, of_process=routers)
    async with serving_admin(admin, host="127.0.0.1", port=0, tls=None) as port:
        arguments = ["clock", "reset", "--admin", f"http://127.0.0.1:{port}", *options]
        return await asyncio.to_thread(RUNNER.invoke, app, arguments, input=typed)


@contextlib.asynccontextmanager
async def a_bar(server: EmbeddedPostgres, folder: Path) -> AsyncGenerator[tuple[OpenMember, Http]]:
    async with only_member(server, folder) as member, serving(member) as url, device(url) as client:
        yield member, Http(client)


async def findings(http: Http) -> list[str]:
    found = judge_running_bar(parse_report(await http.get("/cluster")), "")
    return [one.remedy for one in found if one.about == "clock"]


def test_clock_reset_corrects_future_dates_and_keeps_orders_and_idempotency_keys(
    postgres_server: EmbeddedPostgres, tmp_path: Path, set_clock: Callable[[int], None]
) -> None:
    async def run(member: OpenMember, http: Http) -> None:
        owner = await sign_up(http, "merchant")
        bar = await open_bar(owner)

        def place(key: str) -> Any:
            return order(owner, bar.id, bar.martini, key=key)

        before = [await place(f"before-the-boot-{n}") for n in range(3)]
        set_clock(3 * YEAR_MS)
        owner = await sign_in(http, owner.account["email"])
        await http.send("POST", "/session", {"email": owner.account["email"], "password": "wrong"})
        during = await place("during-the-boot")
        assert await findings(http) == [], "it might have been off for so long"

        set_clock(0)
        after = await place("after-the-boot")
        placed_ms = SystemClock().now_ms()
        assert ms_of(after["placed_at"]) > placed_ms + YEAR_MS
        assert "bitebyte clock reset" in (await findings(http))[0]

        assert (await reset(member, typed="n\n")).exit_code == 1
        set_clock(-20 * YEAR_MS)
        assert "Set it correctly" in (await reset(member, "--yes")).output
        set_clock(60_000)
        assert await findings(http), "nothing was changed"

        done = await reset(member, typed="y\n")
        assert done.exit_code == 0, done.output
        assert await findings(http) == []
        assert (await place("after-the-boot"))["id"] == after["id"], "a retry is still one"
        newest = await place("after-the-reset")
        now_ms = SystemClock().now_ms()
        assert now_ms - HOUR_MS < ms_of(newest["placed_at"]) <= now_ms
        assert newest["number"] not in {one["number"] for one in (*before, during, after)}
        assert ms_of((await owner.get(f"/orders/{after['id']}"))["placed_at"]) <= placed_ms
        await sit_down(http, bar.id, await set_up_table(owner, bar.id))

        await member.node.progress.wait_flushed(member.node.applied_index, timeout_s=DEADLINE_S)
        rows = [row async for row in member.database.state.all_rows()]
        now_ms = SystemClock().now_ms()
        tomorrow = time.strftime("%F", time.gmtime(now_ms / 1000 + 86_400))
        assert [r for r in rows if redated(r, Redating(r.key, now_ms, tomorrow), now_ms) != r] == []
        # Orders keep the numbers that guests were given, and a retry gets the first response.
        day = newest["business_day"]
        assert set(check(rows)) <= {
            f"bar {bar.id}: 2 orders have number {during['number']} of {day}",
            f"bar {bar.id}: 2 orders have number {after['number']} of {day}",
            "key 'during-the-boot' confirmed an order that does not exist",
            "key 'staff during-the-boot' confirmed an order that does not exist",
            "key 'after-the-boot' confirmed an order that does not exist",
            "key 'staff after-the-boot' confirmed an order that does not exist",
        }
        for told in (*before, during, after):
            kept = await owner.get(f"/orders/{told['id']}")
            assert (kept["number"], kept["lines"]) == (told["number"], told["lines"])
        assert not any("before-the-boot-0" in row.key.parts for row in rows), "it had expired"
        assert bar.id in await member.database.queries.bar_ids_overdue(now_ms + HOUR_MS)
        waiting = await member.database.queries.orders_of_bar(bar.id, ["placed"], 10)
        overdue = {one.id for one in waiting.items if one.updated_at_ms <= now_ms + HOUR_MS // 2}
        assert {during["id"], after["id"]} <= overdue
        assert "corrected date: 0." in (await reset(member, "--yes")).output

    async def main() -> None:
        async with a_bar(postgres_server, tmp_path) as (member, http):
            await run(member, http)

    uvloop.run(main())
