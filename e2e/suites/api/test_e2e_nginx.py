"""A cluster behind nginx, configured as ingress-nginx would configure it for the operator's
Ingress."""

import asyncio
from collections.abc import Iterator
from dataclasses import dataclass

import httpx
import pytest

from bitebyte_e2e.api.bar import PASSWORD, Bar, open_bar, register_customers
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.api.event_stream import open_events, wait_event
from bitebyte_e2e.api.large_uploads import check_large_uploads
from bitebyte_e2e.nodes.cluster import Cluster
from bitebyte_e2e.orders.proxied_orders import USUAL_IDLE_S, order_during, order_in_rounds
from bitebyte_e2e.servers.reverse_proxy import connections_to, nginx
from bitebyte_e2e.waiting import pause
from bitebyte_operator.resources.ingress import CONTROLLER_ANNOTATIONS


@dataclass(frozen=True)
class ProxiedBar:
    """A bar behind the proxy, with the session tokens of its owner and a guest."""

    url: str
    """The proxy's URL."""
    bar: Bar
    owner_token: str
    guest_token: str


@pytest.fixture(scope="module")
def scene(cluster: Cluster, tmp_path_factory: pytest.TempPathFactory) -> Iterator[ProxiedBar]:
    folder = tmp_path_factory.mktemp("nginx")
    with (
        nginx(folder, cluster.urls.values(), CONTROLLER_ANNOTATIONS) as url,
        Client(url) as client,
    ):
        bar = open_bar(client, slug="nginx")
        assert client.token is not None
        owner_token = client.token
        (guest_token,) = register_customers(client, slug="nginx", count=1)
        yield ProxiedBar(url, bar, owner_token, guest_token)


def test_nodes_keep_idle_proxy_connections_open_longer_than_the_usual_timeout(
    scene: ProxiedBar, cluster: Cluster
) -> None:
    seen = asyncio.run(order_in_rounds(scene.url, scene.bar, scene.guest_token))
    assert set(seen) == {201}, seen
    kept = connections_to(cluster.urls.values())
    assert kept, "nginx must keep its upstream connections"
    pause(USUAL_IDLE_S + 1)
    assert kept <= connections_to(cluster.urls.values()), "a node closed one first"


def test_no_order_fails_during_a_rolling_restart(scene: ProxiedBar, cluster: Cluster) -> None:
    def restart_all() -> None:
        for name, node in cluster.nodes.items():
            assert node.stop() == 0
            cluster.start(name)
            cluster.wait_ready()

    seen = asyncio.run(order_during(scene.url, scene.bar, scene.guest_token, restart_all))
    assert set(seen) == {201}, seen


def test_large_photo_and_menu_uploads_pass_through_the_proxy(scene: ProxiedBar) -> None:
    with Client(scene.url, token=scene.owner_token) as owner:
        check_large_uploads(owner, scene.bar)


def test_proxy_does_not_buffer_the_event_stream(scene: ProxiedBar) -> None:
    path = f"{scene.url}/api/v1/bars/{scene.bar.id}/events"
    with (
        open_events(path, token=scene.owner_token) as events,
        Client(scene.url, token=scene.guest_token) as guest,
    ):
        wait_event(events, "hello")
        lines = [{"product_id": scene.bar.products["Americano"], "quantity": 1}]
        assert guest.place_order(scene.bar.id, {"lines": lines}, key="streamed").status == 201
        wait_event(events, "order.placed")


def test_failed_sign_ins_from_a_shared_address_do_not_lock_out_the_owner(
    scene: ProxiedBar, cluster: Cluster
) -> None:
    """Every node sees the same client address, as it would behind a proxy."""
    email = scene.bar.merchant_email
    right, wrong = ({"email": email, "password": word} for word in (PASSWORD, "a wild guess"))
    with httpx.Client() as owner, httpx.Client() as stranger:
        assert owner.post(f"{scene.url}/api/v1/session", json=right).status_code == 201
        urls = list(cluster.urls.values())
        for number in range(10):
            guess = stranger.post(f"{urls[number % 3]}/api/v1/session", json=wrong)
            assert guess.status_code == 401
        cluster.kill(cluster.wait_leader().name)
        cluster.wait_leader()
        for url in [url for name, url in cluster.urls.items() if cluster.nodes[name].is_running]:
            assert stranger.post(f"{url}/api/v1/session", json=right).status_code == 429
            assert owner.post(f"{url}/api/v1/session", json=right).status_code == 201
