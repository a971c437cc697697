"""A cluster behind Traefik with its default settings."""

import asyncio
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest

from bitebyte_cluster.paths import default_paths
from bitebyte_cluster.programs import find_programs
from bitebyte_e2e.api.bar import Bar, open_bar, register_customers
from bitebyte_e2e.api.client import Client
from bitebyte_e2e.nodes.cluster import Cluster
from bitebyte_e2e.orders.proxied_orders import order_in_rounds
from bitebyte_e2e.servers.reverse_proxy import traefik

pytestmark = pytest.mark.part("kubernetes-addons", order=1)


@dataclass(frozen=True)
class ProxiedBar:
    """A bar behind the proxy, with a guest's session token."""

    url: str
    """The proxy's URL."""
    bar: Bar
    guest_token: str


@pytest.fixture(scope="module")
def scene(cluster: Cluster, tmp_path_factory: pytest.TempPathFactory) -> Iterator[ProxiedBar]:
    binary: Path = find_programs(default_paths(), ["traefik"])["traefik"]
    folder = tmp_path_factory.mktemp("traefik")
    with traefik(folder, binary, cluster.urls.values()) as url, Client(url) as client:
        bar = open_bar(client, slug="traefik")
        (guest_token,) = register_customers(client, slug="traefik", count=1)
        yield ProxiedBar(url, bar, guest_token)


def test_no_order_fails_on_a_reused_proxy_connection(scene: ProxiedBar) -> None:
    seen = asyncio.run(order_in_rounds(scene.url, scene.bar, scene.guest_token))
    assert set(seen) == {201}, seen
