"""Tests Apprise's real plugins, with every request redirected to a fake service on loopback."""

import asyncio
import json
import pkgutil
import subprocess
import sys
from collections.abc import AsyncIterator, Mapping
from typing import Any

import apprise
import pytest
import requests
from apprise.plugins.base import NotifyBase
from webhook_receiver import Receiver, receiving

from bitebyte.service.notifications import apprise_process
from bitebyte.service.notifications.apprise_job import SCHEMES, Job, run_job
from bitebyte.service.notifications.chat_services import SERVICES
from bitebyte.service.outbound.public_client import AttemptResult, PublicClient
from bitebyte_e2e.waiting import DEADLINE_S

pytestmark = pytest.mark.part("components")

DISCORD = f"discord://{'1' * 18}/{'a' * 68}"
WECOM = "wecombot://693a91f6-7xxx-4bc4-97a0-0ec2sifa5aaa"
FEISHU = "feishu://abc123"
DINGTALK = "dingtalk://abc123"
TELEGRAM = "tgram://123456789:abcdefg_hijklmnop/42"
SLACK = "slack://xoxb-1234-1234-abc124/bar"
NTFY = "ntfy://secret-topic"


@pytest.fixture
async def service(monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Receiver]:
    async with receiving() as receiver:
        receiver.status = 200
        real_ask = PublicClient.ask

        async def ask(
            _: PublicClient, method: str, url: str, body: bytes, headers: Mapping[str, str]
        ) -> AttemptResult:
            client = PublicClient(allows_loopback=True)
            try:
                return await real_ask(client, method, receiver.url, body, {**headers, "To": url})
            finally:
                await client.close()

        monkeypatch.setattr(PublicClient, "ask", ask)
        # `carry_out` replaces `get_adapter`. This makes monkeypatch restore it afterwards.
        monkeypatch.setattr(requests.Session, "get_adapter", requests.Session.get_adapter)
        monkeypatch.setattr(NotifyBase, "throttle", lambda *_, **__: None)
        monkeypatch.setattr(apprise_process, "PART_PAUSE_S", 0, raising=False)
        yield receiver


async def send(url: str, body: str = "Low") -> AttemptResult:
    return await asyncio.to_thread(apprise_process.carry_out, Job(False, (), url, "Stock", body))


def field(payload: Any, path: str) -> str:
    for name in path.split("."):
        payload = payload[name]
    return payload


@pytest.mark.parametrize(
    ("url", "path", "name", "bytes_max"),
    [
        (DISCORD, "content", "Gin " * 12, 2000),
        (WECOM, "text.content", "金酒" * 10, 2048),
        (NTFY, "message", "Джин" * 10, 4096),
        (TELEGRAM, "text", "Gin" * 20, 4096),
    ],
    ids=["discord", "wecom", "ntfy", "telegram"],
)
async def test_a_long_alert_is_split_between_lines_to_the_services_limit(
    service: Receiver, url: str, path: str, name: str, bytes_max: int
) -> None:
    lines = [f"{name}{n}." for n in range(100)]
    assert (await send(url, "\n".join(lines))).error == ""
    texts = [field(one, path) for one in service.events]
    assert max(len(text.encode()) for text in texts) <= bytes_max
    assert [line for text in texts for line in text.splitlines() if name in line] == lines


async def test_long_message_has_at_most_ten_parts_and_keeps_its_link(service: Receiver) -> None:
    await send(DISCORD, f"{'🍸' * 20_000}\nhttps://bar.example.org/work")
    texts = [one["content"] for one in service.events]
    assert len(texts) == 10
    assert texts[-1].startswith("Stock (10/10)\r\n…")
    assert texts[-1].endswith("https://bar.example.org/work")


@pytest.mark.parametrize(
    ("url", "success", "failure", "words"),
    [
        (WECOM, {"errcode": 0}, {"errcode": 93000, "errmsg": "secret"}, "error 93000"),
        (DINGTALK, {"errcode": 0}, {"errcode": 310000, "errmsg": "secret"}, "error 310000"),
        (FEISHU, {"code": 0}, {"code": 19021, "msg": "secret"}, "error 19021"),
        (SLACK, {"ok": True}, {"ok": False, "error": "channel_not_found"}, "channel_not_found"),
        (TELEGRAM, {"ok": True}, {"ok": False, "error_code": 400}, "error 400"),
    ],
    ids=["wecom", "dingtalk", "feishu", "slack", "telegram"],
)
async def test_an_error_inside_a_200_response_is_a_failure(
    service: Receiver, url: str, success: Any, failure: Any, words: str
) -> None:
    service.body = json.dumps(success).encode()
    assert (await send(url)).error == ""
    service.body = json.dumps(failure).encode()
    error = (await send(url)).error
    assert words in error
    assert "secret" not in error


async def test_html_response_counts_as_a_failed_delivery(service: Receiver) -> None:
    service.body = b"<!doctype html><title>Welcome</title>"
    assert "web page" in (await send(NTFY)).error


@pytest.mark.parametrize(("url", "words"), [(NTFY, "250 messages a day"), (DISCORD, "too many")])
async def test_a_rate_limit_is_explained_in_words(service: Receiver, url: str, words: str) -> None:
    service.status = 429
    assert words in (await send(url)).error


async def test_a_bare_ntfy_topic_is_sent_over_https(service: Receiver) -> None:
    assert (await send(NTFY)).error == ""
    assert service.received[0][0]["to"] == "https://ntfy.sh/"


@pytest.mark.parametrize(
    ("url", "target"),
    [
        ("ntfy://nas.local:8123/bar", "/"),
        ("gotify://nas.local:8123/token", "/message"),
        ("signal://nas.local:8123/+15551234567/+15557654321", "/v2/send"),
        ("bark://nas.local:8123/device", "/push"),
        ("hassio://nas.local/token", "/api/services/persistent_notification/create"),
        ("hassio://nas.local/token?to=mobile_app_ada", "/api/services/notify/mobile_app_ada"),
    ],
)
async def test_an_unencrypted_scheme_needs_a_private_alert_host(
    service: Receiver, url: str, target: str
) -> None:
    refusal = (await send(url)).error
    assert f"must use {url.partition(':')[0]}s://" in refusal
    assert "BITEBYTE_PRIVATE_ALERT_HOST" in refusal
    job = Job(False, (), url, "Stock", "Low", private_hosts=("nas.local:8123",))
    assert (await asyncio.to_thread(apprise_process.carry_out, job)).error == ""
    ((headers, _),) = service.received
    assert headers["to"] == f"http://nas.local:8123{target}"


async def test_home_assistant_on_port_80_reaches_a_phone(service: Receiver) -> None:
    """Without `:80`, Apprise would use port 8123."""
    url = "hassio://homeassistant.local:80/head.claims.signature?to=mobile_app_adas_iphone"
    job = Job(False, (), url, "Stock", "Low", private_hosts=("homeassistant.local:80",))
    assert (await asyncio.to_thread(apprise_process.carry_out, job)).error == ""
    ((headers, _),) = service.received
    assert headers["to"].endswith("/api/services/notify/mobile_app_adas_iphone")


async def test_url_check_refuses_undeliverable_urls_without_sending(service: Receiver) -> None:
    plain = service.url.replace("http", "ntfy")
    assert "must use ntfys://" in (await send(plain, "")).error
    assert "public Internet" in (await send(plain.replace("ntfy", "ntfys"), "")).error
    no_topic = Job(False, ("127.0.0.1:1",), "ntfy://no.such!topic")
    assert (await asyncio.to_thread(apprise_process.carry_out, no_topic)).outcome == "refused"
    for_development = Job(True, (), plain)
    assert (await asyncio.to_thread(apprise_process.carry_out, for_development)).error == ""
    assert service.received == []


@pytest.mark.parametrize("scheme", SCHEMES)
def test_each_scheme_has_the_plugin_that_declares_it(scheme: str) -> None:
    plugin = pkgutil.resolve_name(f"apprise.plugins.{SERVICES[scheme].plugin}")
    assert scheme in plugin.schemas(plugin)


def test_slack_channel_may_start_with_a_hash_sign() -> None:
    url = SLACK.replace("/bar", "/#bar")
    assert vars(apprise_process.load_plugin(url, apprise.AppriseAsset()))["channels"] == ["#bar"]


def test_subprocess_imports_only_the_plugin_that_it_needs() -> None:
    """On a busy machine, importing every plugin takes longer than the client's timeout."""
    job = {"allows_loopback": False, "hosts": [], "url": "ntfys://127.0.0.1/bar?mode=private"}
    child = subprocess.run(
        [sys.executable, "-v", "-m", apprise_process.__name__],
        input=json.dumps(job),
        capture_output=True,
        text=True,
        timeout=DEADLINE_S,
        check=True,
    )
    assert "forbidden_address" in child.stdout
    assert "'apprise.plugins.ntfy'" in child.stderr
    assert "'apprise.plugins.discord'" not in child.stderr


async def test_job_that_is_cancelled_repeatedly_still_reaps_its_process(monkeypatch):
    started, start = asyncio.Future(), asyncio.create_subprocess_exec

    async def noting(*arguments, **options):
        started.set_result(await start(*arguments, **options))
        return started.result()

    monkeypatch.setattr(asyncio, "create_subprocess_exec", noting)
    job = asyncio.create_task(run_job(Job(True, (), "ntfy://127.0.0.1/bar")))
    child = await started
    while job.cancel():
        await asyncio.wait([job], timeout=0)
    assert child.returncode is not None
