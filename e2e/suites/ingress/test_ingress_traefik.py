"""A bar behind Traefik with its defaults."""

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
class Scene:
    """A bar, and a guest there."""

    url: str
    """Of the proxy."""
    bar: Bar
    guest_token: str


@pytest.fixture(scope="module")
def scene(cluster: Cluster, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Scene]:
    binary: Path = find_programs(default_paths(), ["traefik"])["traefik"]
    folder = tmp_path_factory.mktemp("traefik")
    with traefik(folder, binary, cluster.urls.values()) as url, Client(url) as client:
        bar = open_bar(client, slug="traefik")
        (guest_token,) = register_customers(client, slug="traefik", count=1)
        yield Scene(url, bar, guest_token)


def test_no_order_meets_a_connection_that_a_node_has_closed(scene: Scene) -> None:
    seen = asyncio.run(order_in_rounds(scene.url, scene.bar, scene.guest_token))
    assert set(seen) == {201}, seen
