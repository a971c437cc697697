"""Tests that the outbound host allowlist restricts webhooks, push and payment pages."""

import json
from pathlib import Path
from typing import Any

import httpx
import pytest
from api_member import only_member
from api_scene import Http, open_bar, sign_up
from push_browser import Browser
from webhook_receiver import FAST, receiving

from bitebyte.config import ConfigProblems, NodeConfig, load_node_config
from bitebyte.repository.postgres.embedded import EmbeddedPostgres
from bitebyte.service.billing.payment_provider import Charge, ProviderError
from bitebyte.service.billing.stripe import API_URL, Stripe
from bitebyte.service.outbound.public_client import AddressForbidden, AttemptResult, PublicClient


def configured(hosts: str) -> NodeConfig:
    return load_node_config(name="node-1", cluster_id=1, data_dir="data", outbound_host=hosts)


async def test_webhook_and_push_urls_must_be_on_the_host_allowlist(
    postgres_server: EmbeddedPostgres, tmp_path: Path
) -> None:
    async with receiving() as listed, receiving() as other:
        hosts = (httpx.URL(listed.url).netloc.decode(),)
        async with (
            only_member(
                postgres_server, tmp_path, webhook_pace=FAST, outbound_host=hosts
            ) as member,
            httpx.AsyncClient(
                transport=httpx.ASGITransport(member.app), base_url="http://bar"
            ) as client,
        ):
            owner = await sign_up(Http(client), "merchant")
            path, events = f"/bars/{(await open_bar(owner)).slug}/webhooks", ["order.placed"]
            refused = await owner.post(path, {"url": other.url, "events": events}, status=422)
            assert "not set up to call" in refused["errors"][0]["message"]
            await owner.post("/me/push-subscriptions", Browser(other).subscription, status=422)
            added = await owner.post(path, {"url": listed.url, "events": events})
            await owner.post(f"{path}/{added['id']}/test", status=200)
        assert (len(listed.received), other.received) == (1, [])


async def test_url_saved_before_the_allowlist_existed_is_not_called() -> None:
    client = PublicClient(allows_loopback=True, hosts=("till.example:443",))
    async with receiving() as receiver:
        answer = await client.post(receiver.url, b"{}", {})
    await client.close()
    assert (answer.outcome, receiver.received) == ("forbidden_address", [])


async def test_allowlist_matches_the_exact_host_and_port_and_a_wildcard_matches_subdomains() -> (
    None
):
    client = PublicClient(hosts=configured("Till.example, *.push.example:8443").outbound_host)
    for host in ("till.example", "TILL.example:443", "a.b.push.example:8443"):
        client.parse(f"https://{host}/in")
    for host in (
        "till.example:8443",
        "a.till.example",
        "till.example.other.example",
        "a.push.example",
        "push.example:8443",
        "apush.example:8443",
        "other.example/till.example:443",
    ):
        with pytest.raises(AddressForbidden, match="not set up to call"):
            client.parse(f"https://{host}/in")


@pytest.mark.parametrize(
    "host", ["https://a.example", "*", "a.*.example", "a.example:0", "a:70000"]
)
async def test_invalid_outbound_host_setting_is_refused_at_startup(host: str) -> None:
    with pytest.raises(ConfigProblems, match="outbound_host: "):
        configured(host)


class FakeStripeClient(PublicClient):
    """Returns a Stripe checkout session for `page`, without any network request."""

    page = ""

    async def ask(self, *_: Any) -> AttemptResult:
        session = {"id": "cs_1", "payment_status": "unpaid", "url": self.page}
        return AttemptResult("accepted", 200, 0, body=json.dumps(session).encode())


async def test_checkout_url_must_be_at_stripe_or_on_the_allowlist() -> None:
    client = FakeStripeClient(hosts=("pay.bar.example:443",))
    stripe, charge = Stripe(client, API_URL, "key"), Charge(900, "EUR", "Tab", "", 0)
    for host in ("checkout.stripe.com", "pay.bar.example"):
        client.page = f"https://{host}/c/pay/cs_1#part"
        assert (await stripe.create(charge)).url == client.page
    for host in (
        "other.example",
        "checkout.stripe.com.other.example",
        "checkout.stripe.com@other.example",
        "other.example\\.stripe.com",
        "notstripe.com",
    ):
        client.page = f"https://{host}/c/pay/cs_1"
        with pytest.raises(ProviderError, match="not at stripe"):
            await stripe.create(charge)


async def test_custom_checkout_domain_is_accepted_without_an_allowlist() -> None:
    client = FakeStripeClient()
    client.page = "https://pay.bar.example/c/pay/cs_1"
    made = await Stripe(client, API_URL, "key").create(Charge(900, "EUR", "Tab", "", 0))
    assert made.url == client.page
