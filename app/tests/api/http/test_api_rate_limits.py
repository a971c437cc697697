"""Tests the rate limits on accounts, bars, uploads and streams. Local clients are exempt."""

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


@pytest.fixture(scope="module")
async def member(
    postgres_server: Any, tmp_path_factory: pytest.TempPathFactory
) -> AsyncIterator[OpenMember]:
    """A member behind a proxy. It allows 10 accounts, 1 bar and 10 uploads an hour, and 15
    streams per IP address."""
    folder = tmp_path_factory.mktemp("member")
    async with only_member(postgres_server, folder, http_proxies=1, rate_limit_percent=1) as opened:
        yield opened


def forwarded_from(address: str, who: Http) -> Any:
    """Sets the client's X-Forwarded-For header for the duration of a `with` block."""
    return patch.dict(who.client.headers, {"X-Forwarded-For": address})


async def register(http: Http, address: str, password: str = PASSWORD) -> httpx.Response:
    body = {"email": f"{new_number()}@example.org", "display_name": "Ada", "role": "customer"}
    with forwarded_from(address, http):
        return await http.send("POST", "/accounts", body | {"password": password})


def assert_too_many(answer: httpx.Response, wait_s_max: int) -> None:
    assert (answer.status_code, answer.json()["code"]) == (429, "too_many_requests")
    assert 0 < int(answer.headers["Retry-After"]) <= wait_s_max


async def test_registration_limit_applies_per_network_and_before_password_hashing(
    http: Http,
) -> None:
    for number in range(10):
        assert (await register(http, f"2001:db8::{number}", "password")).status_code == 422
    with patch.object(Passwords, "hash_new") as hashing:
        assert_too_many(await register(http, "[2001:db8::ffff]:443"), 360)
        assert_too_many(await register(http, "127.0.0.1, 2001:db8::1"), 360)
    hashing.assert_not_called()
    assert (await register(http, "2001:db8:0:1::1")).status_code == 201


async def test_bar_creation_limit_applies_per_account_across_ip_addresses(scene: BarScene) -> None:
    async def open_one(owner: Http, address: str) -> httpx.Response:
        with forwarded_from(address, owner):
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


async def test_stream_limit_applies_per_ip_address_and_cannot_lock_out_staff(
    member: OpenMember, scene: BarScene, http: Http
) -> None:
    slug = scene.bar.slug
    paths = (f"/live?topics=menu:{slug}", f"/bars/{slug}/events", "/me/events")
    async with contextlib.AsyncExitStack() as others:

        async def hold(who: Http, address: str, path: str) -> None:
            with forwarded_from(address, who):
                await others.enter_async_context(watch(who, path))

        for number in range(14):
            await hold(scene.customer, f"2001:db8::{number}", paths[number % 3])
        with forwarded_from("2001:db8::ffff", scene.customer):
            async with watch(scene.customer, paths[0]), asyncio.timeout(DEADLINE_S):
                for path in paths:
                    assert_too_many(await scene.customer.send("GET", path), 10)
        await until(lambda: member.app.stream_count == 14, "one is closed")
        await hold(http, "2001:db8::1", paths[0])
        await hold(scene.merchant, "2001:db8::1", f"/live?topics=me,board:{slug}")
        await hold(http, "2001:db8:0:1::1", paths[0])
        for _ in range(16):
            await others.enter_async_context(watch(http, paths[1]))  # A direct local client.


@pytest.mark.parametrize(("percent", "count"), [(100, 1_000), (0, 2_000)])
async def test_stream_limit_allows_a_full_venue_behind_one_ip_address(
    percent: int, count: int
) -> None:
    streams = OpenStreams(STREAMS_MAX, OrderMetrics(Registry()), percent=percent)
    never = asyncio.Event()
    running = [asyncio.create_task(streams.run(never.wait(), "192.0.2.1")) for _ in range(count)]
    await until(lambda: streams.count == count, "all are open")
    streams.admit("192.0.2.1")
    streams.close()
    await asyncio.gather(*running)


async def test_menu_files_and_pictures_share_one_upload_limit_that_does_not_block_orders(
    scene: BarScene,
) -> None:
    owner, bar = scene.merchant, scene.bar
    with forwarded_from("192.0.2.1", owner):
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
def test_rate_limits_do_not_apply_to_local_addresses_or_when_turned_off(
    percent: int, address: str
) -> None:
    limits = RateLimits(percent)
    for _ in range(1_100):
        limits.count("accounts", address, None)
        limits.count("bars", address, Caller("owner", "", 0))


@pytest.mark.parametrize("address", ["192.0.2.1", "unknown"])
def test_default_limit_allows_a_thousand_registrations_from_one_ip_address(address: str) -> None:
    limits = RateLimits()
    with patch("time.monotonic_ns", return_value=0):
        for _ in range(1_000):
            limits.count("accounts", address, None)
        with pytest.raises(Denied, match="in 4 seconds"):
            limits.count("accounts", address, None)


def test_rate_limiter_refills_at_the_announced_time_and_caps_its_burst() -> None:
    allowances = RateLimiter(2, 60)
    times_s = (0, 0, 0, 20, 30, 30, 999, 999, 999)
    waits_s = [allowances.take("a", at_s * SECOND_NS) for at_s in times_s]
    assert waits_s == [0, 0, 30, 10, 0, 30, 0, 0, 30]


def test_full_rate_limiter_evicts_the_least_recently_used_key() -> None:
    allowances = RateLimiter(1, 60)
    for key in ("eager", "idle", "eager", *map(str, range(KEYS_MAX - 1))):
        allowances.take(key, 0)
    assert (allowances.take("eager", 0), allowances.take("idle", 0)) == (60, 0)
