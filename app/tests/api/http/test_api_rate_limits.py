"""Strangers make accounts, bars and uploads only so fast; programs in the house as fast as ever."""

import asyncio
import contextlib
import dataclasses
from collections.abc import AsyncIterator
from typing import Any
from unittest.mock import patch

import httpx
import pytest
import structlog
from api_member import only_member, serving
from api_scene import PASSWORD, BarScene, Http, device, new_number, order
from member_waiting import until
from stream_steps import watch
from upload_steps import MENU, logo, menu_file

from bitebyte.api.app import create_app
from bitebyte.api.http.event_stream import OpenStreams
from bitebyte.api.http.rate_limiter import KEYS_MAX, SECOND_NS, RateLimiter
from bitebyte.api.http.rate_limits import RateLimits
from bitebyte.api.http.settings import STREAMS_MAX, ApiSettings
from bitebyte.main import OpenMember
from bitebyte.service.accounts.passwords import Passwords
from bitebyte.service.kernel.caller import Caller
from bitebyte.service.kernel.errors import Denied
from bitebyte.telemetry.catalogue.orders import OrderMetrics
from bitebyte.telemetry.registry import Registry
from bitebyte_e2e.waiting import DEADLINE_S

pytestmark = pytest.mark.anyio


@pytest.fixture(scope="module")
async def member(
    anyio_backend: object, postgres_server: Any, tmp_path_factory: pytest.TempPathFactory
) -> AsyncIterator[OpenMember]:
    """Behind a proxy, with 10 accounts, 1 bar and 10 uploads an hour, and 15 streams an address."""
    folder = tmp_path_factory.mktemp("member")
    async with only_member(postgres_server, folder, http_proxies=1, rate_limit_percent=1) as opened:
        yield opened


def told_from(address: str, who: Http) -> Any:
    """For the length of a `with`, the proxy says that they come from there."""
    return patch.dict(who.client.headers, {"X-Forwarded-For": address})


async def register(http: Http, address: str, password: str = PASSWORD) -> httpx.Response:
    body = {"email": f"{new_number()}@example.org", "display_name": "Ada", "role": "customer"}
    with told_from(address, http):
        return await http.send("POST", "/accounts", body | {"password": password})


def assert_too_many(answer: httpx.Response, wait_s_max: int) -> None:
    assert (answer.status_code, answer.json()["code"]) == (429, "too_many_requests")
    assert 0 < int(answer.headers["Retry-After"]) <= wait_s_max


async def test_a_network_that_has_registered_too_often_is_refused_before_any_hashing(
    http: Http,
) -> None:
    for number in range(10):
        assert (await register(http, f"2001:db8::{number}", "password")).status_code == 422
    with patch.object(Passwords, "hash_new") as hashing:
        assert_too_many(await register(http, "[2001:db8::ffff]:443"), 360)
        assert_too_many(await register(http, "127.0.0.1, 2001:db8::1"), 360)
    hashing.assert_not_called()
    assert (await register(http, "2001:db8:0:1::1")).status_code == 201


async def test_bars_are_counted_by_account_wherever_it_comes_from(scene: BarScene) -> None:
    async def open_one(owner: Http, address: str) -> httpx.Response:
        with told_from(address, owner):
            bar = {"name": "Night Owl", "currency": "EUR", "timezone": "UTC"}
            return await owner.send("POST", "/bars", bar)

    assert (await open_one(scene.merchant, "192.0.2.1")).status_code == 201
    with structlog.testing.capture_logs() as lines:
        assert_too_many(await open_one(scene.merchant, "192.0.2.2"), 3600)
    assert [(line["code"], line["address"]) for line in lines if "code" in line] == [
        ("too_many_requests", "192.0.2.2")
    ]
    assert (await open_one(scene.other_merchant, "192.0.2.1")).status_code == 201
    assert_too_many(await open_one(scene.merchant, "10.0.0.1"), 3600)


@pytest.mark.parametrize(
    ("proxies", "forwarded"),
    [
        pytest.param(1, "{forged}, 198.51.100.1", id="ingress or ALB"),
        pytest.param(2, "{forged}, 198.51.100.2, 203.0.113.9", id="CDN or Google balancer"),
        pytest.param(1, "{forged}, 10.244.0.1", id="externalTrafficPolicy Cluster"),
        pytest.param(2, "{forged}", id="fewer proxies than configured"),
        pytest.param(0, "{forged}, 198.51.100.3", id="undeclared proxy"),
    ],
)
async def test_limits_apply_behind_every_kind_of_proxy(
    member: OpenMember, proxies: int, forwarded: str
) -> None:
    settings = ApiSettings(proxies=proxies, rate_limit_percent=1)
    app = create_app(
        node=member.node, queries=member.database.queries, settings=settings, site_dir=None
    )
    async with serving(dataclasses.replace(member, app=app)) as url, device(url) as client:
        headers = [forwarded.format(forged=f"192.168.0.{number}") for number in range(11)]
        statuses = [(await register(Http(client), one, "password")).status_code for one in headers]
    assert statuses == [422] * 10 + [429]


async def test_an_address_holds_only_its_share_of_streams_and_cannot_lock_out_staff(
    member: OpenMember, scene: BarScene, http: Http
) -> None:
    slug = scene.bar.slug
    paths = (f"/live?topics=menu:{slug}", f"/bars/{slug}/events", "/me/events")
    async with contextlib.AsyncExitStack() as others:

        async def hold(who: Http, address: str, path: str) -> None:
            with told_from(address, who):
                await others.enter_async_context(watch(who, path))

        for number in range(14):
            await hold(scene.customer, f"2001:db8::{number}", paths[number % 3])
        with told_from("2001:db8::ffff", scene.customer):
            async with watch(scene.customer, paths[0]), asyncio.timeout(DEADLINE_S):
                for path in paths:
                    assert_too_many(await scene.customer.send("GET", path), 10)
        await until(lambda: member.app.stream_count == 14, "one is closed")
        await hold(http, "2001:db8::1", paths[0])
        await hold(scene.merchant, "2001:db8::1", f"/live?topics=me,board:{slug}")
        await hold(http, "2001:db8:0:1::1", paths[0])
        for _ in range(16):
            await others.enter_async_context(watch(http, paths[1]))  # Direct and local.


@pytest.mark.parametrize(("percent", "count"), [(100, 1_000), (0, 2_000)])
async def test_a_full_hall_follows_its_orders_behind_one_address(percent: int, count: int) -> None:
    streams = OpenStreams(STREAMS_MAX, OrderMetrics(Registry()), percent=percent)
    never = asyncio.Event()
    running = [asyncio.create_task(streams.run(never.wait(), "192.0.2.1")) for _ in range(count)]
    await until(lambda: streams.count == count, "all are open")
    streams.admit("192.0.2.1")
    streams.close()
    await asyncio.gather(*running)


async def test_files_and_pictures_count_together_and_orders_go_on(scene: BarScene) -> None:
    owner, bar = scene.merchant, scene.bar
    with told_from("192.0.2.1", owner):
        for upload in (menu_file, logo) * 5:
            assert (await upload(owner, bar)).is_success
        for upload in (menu_file, logo):
            assert_too_many(await upload(owner, bar), 360)
        path, png = f"/products/{bar.martini}/image", {"Content-Type": "image/png"}
        assert_too_many(await owner.send("PUT", path, content=MENU, headers=png), 360)
        await order(owner, bar.slug, bar.martini)


@pytest.mark.parametrize(
    ("percent", "address"),
    [(0, "192.0.2.1")]
    + [
        (100, local) for local in ("127.0.0.1", "::1", "::ffff:10.91.0.7", "192.168.1.9", "fd90::1")
    ],
)
def test_no_load_is_too_much_from_a_local_network_or_with_the_limits_lifted(
    percent: int, address: str
) -> None:
    limits = RateLimits(percent)
    for _ in range(1_100):
        limits.count("accounts", address, None)
        limits.count("bars", address, Caller("owner", "", 0))


@pytest.mark.parametrize("address", ["192.0.2.1", "unknown"])
def test_a_thousand_register_at_once_behind_one_address(address: str) -> None:
    limits = RateLimits()
    with patch("time.monotonic_ns", return_value=0):
        for _ in range(1_000):
            limits.count("accounts", address, None)
        with pytest.raises(Denied, match="in 4 seconds"):
            limits.count("accounts", address, None)


def test_an_allowance_comes_back_when_it_was_said_to_and_is_not_saved_up() -> None:
    allowances = RateLimiter(2, 60)
    times_s = (0, 0, 0, 20, 30, 30, 999, 999, 999)
    waits_s = [allowances.take("a", at_s * SECOND_NS) for at_s in times_s]
    assert waits_s == [0, 0, 30, 10, 0, 30, 0, 0, 30]


def test_of_too_many_keys_those_are_forgotten_that_have_not_asked_for_longest() -> None:
    allowances = RateLimiter(1, 60)
    for key in ("eager", "idle", "eager", *map(str, range(KEYS_MAX - 1))):
        allowances.take(key, 0)
    assert (allowances.take("eager", 0), allowances.take("idle", 0)) == (60, 0)
